/** Opens a lesson's runs in the dashboard, detects that the user has left them, and shares the current step. */

import type { PageId } from "../../../web/navigation/index.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { uiStore, useAssigns, useRun } from "../../../web/state/hooks.ts";
import type { Session } from "../../../web/state/session.ts";
import { addNotice } from "../../../web/state/ui-store.ts";
import type { Address } from "../../../web/state/url-state.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { Lesson, LessonRun } from "../model/lesson.ts";
import { useLesson } from "./lesson-context.ts";

export function addressOf(run: LessonRun): Address {
  const { fromUs, inputs = [], page, selection = null, parameters, defects, ...rest } = run;
  const { scenario, seed, untilUs, speed } = rest;
  const settings = { ...(parameters && { parameters }), ...(defects && { defects }) };
  const place = { lens: page as PageId, selection, atUs: fromUs, untilUs, speed, inputs };
  return { scenario, seed, ...settings, ...place };
}

/** Opens a lesson's run at its start time, paused or playing. */
export function openLessonRun(session: Session, run: LessonRun, isPlaying: boolean): Promise<boolean> {
  return session.openLink(addressOf(run), isPlaying);
}

/** The lesson's run, paused at a time that does not reveal the answers. */
export function runToPredict({ run, predict }: Lesson): LessonRun {
  return { ...run, ...predict };
}

/** Whether the dashboard shows a run other than the lesson's. */
export function useIsAway(): boolean {
  const { lesson } = useLesson();
  const { scenario, seed, inputs = [] } = lesson.run;
  const isOther = useRun((run) => run.scenario !== scenario || run.seed !== seed) ?? false;
  // Only the user's inputs count: the scenario's script is part of the lesson's run.
  const given =
    useAssigns(
      "timeline",
      (timeline) => timeline.inputs.filter(({ action }) => action.kind !== "class_tally").length,
    ) ?? 0;
  return isOther || given > inputs.length;
}

export function WayBack() {
  const { lesson, messages, place } = useLesson();
  const session = useSession();
  if (!useIsAway()) return null;
  return (
    <div className="slab lesson-away">
      <p>{messages.left}</p>
      <Button onPress={() => void openLessonRun(session, lesson.run, place.step === "run")}>
        {messages.backToRun}
      </Button>
    </div>
  );
}

/** Copies the URL, which holds the run, time, lesson and predictions. */
export async function copyLessonLink(session: Session, copied: string, notCopied: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(new URL(session.linkHash(), location.href).href);
    addNotice(uiStore, "info", copied);
  } catch {
    addNotice(uiStore, "problem", notCopied);
  }
}
