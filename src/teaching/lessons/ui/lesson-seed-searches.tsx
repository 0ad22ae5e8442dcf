/** Buttons that start a lesson's seed searches, and links to the causes of a violation that one finds. */

import { useSession } from "../../../web/shell/session-context.tsx";
import { experimentStore } from "../../../web/state/experiment-store.ts";
import { uiStore, useRun } from "../../../web/state/hooks.ts";
import { select, setPage } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { LessonRun, LessonSeedSearch } from "../model/lesson.ts";
import { useLesson, useText } from "./lesson-context.ts";
import { copyLessonLink, useIsAway } from "./lesson-run.tsx";

export function LessonSeedSearches() {
  const { lesson, messages } = useLesson();
  const text = useText();
  if (lesson.hunts === undefined) return null;
  return (
    <section className="lesson-part">
      <h4>{messages.yourTurn}</h4>
      <ol className="lesson-variations">
        {lesson.hunts.map(({ text: what, hunt }) => (
          <li key={what.en}>
            <span>{text(what)}</span>
            <Button onPress={() => void proposeSeedSearch(lesson.run, hunt)}>
              {messages.openSeedSearch}
            </Button>
          </li>
        ))}
      </ol>
      <p className="hint">{messages.afterSeedSearch}</p>
      <FoundRun />
    </section>
  );
}

/** The run that a seed search has found, once it is open. */
function FoundRun() {
  const { messages } = useLesson();
  const session = useSession();
  const isAway = useIsAway();
  const isPlaying = useRun((run) => run.playing) ?? false;
  const broken = useRun((run) => Object.values(run.invariants).find(({ violation }) => violation)?.violation);
  if (!isAway) return null;
  if (broken == null) {
    if (isPlaying) return null;
    return <Button onPress={() => void session.transport({ kind: "play" })}>{messages.playOn}</Button>;
  }
  const showCauses = (): void => {
    select(uiStore, broken.event);
    setPage(uiStore, "events");
  };
  return (
    <div className="slab lesson-misconception">
      <p role="status">
        <strong>{messages.broken}</strong> <span lang="en">{broken.text}.</span>
      </p>
      <div className="control-row">
        <Button variant="primary" onPress={showCauses}>
          {messages.causes}
        </Button>
        <Button onPress={() => void copyLessonLink(session, messages.copied, messages.notCopied)}>
          {messages.share}
        </Button>
      </div>
    </div>
  );
}

/** Opens the panel of experiments over the lesson, ready to search through the seeds of its run. */
async function proposeSeedSearch(
  { scenario, seed: first }: LessonRun,
  hunt: LessonSeedSearch,
): Promise<void> {
  const { verbs, fetchActions } = experimentStore.getState();
  const ready = verbs ?? (await fetchActions?.());
  await ready?.proposeSeedSearch({ scenario, first, ...hunt });
}
