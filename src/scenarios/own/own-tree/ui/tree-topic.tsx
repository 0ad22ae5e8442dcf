/** The top of the page: the tree with its last restart, and the button that crashes a process. */

import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { RestartPicture } from "../../../../web/pages/supervision/restart-picture.tsx";
import { Topic, type TopicAction } from "../../../../web/picture/topic.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { reopenWith } from "../../../../web/state/reopen-with.ts";
import type { Placed } from "../model/tree.ts";
import { forecastOf, shownRestart, treeLanes, treeOutcome } from "./tree-outcome.ts";

interface TreeTopicProps extends Pick<PageProps<"tree-editor">, "assigns" | "act"> {
  readonly chosen: Placed;
  readonly choose: (id: string) => void;
}

/** A supervisor that allows more restarts takes too long to wear out by hand. */
const REPEATS_MAX = 10;
const REPEAT_MS = 150;

export function TreeTopic({
  assigns: data,
  act,
  chosen: { spec, parent },
  choose,
}: TreeTopicProps): ReactNode {
  const session = useSession();
  // Selecting a process puts the restart on show away, so that the picture forecasts its crash.
  const [putAway, setPutAway] = useState<string | undefined>();
  const restart = data.restart?.id === putAway ? null : shownRestart(data);
  const crash = (id: string): void => {
    act({ kind: "kill_process", target: `n1:${id}`, reason: "kill" });
    // A tree without timers has nothing to do, so its run has paused by itself.
    void session.transport({ kind: "play" });
  };
  const [first] = restart?.steps ?? [];
  const hasEscalated = restart?.steps.some(({ kind }) => kind === "gave_up") === true;
  const wasAbsorbed =
    first?.row === spec.id &&
    first.reason === "killed" &&
    restart?.steps.some(({ kind, row }) => kind === "restarted" && row === spec.id) === true &&
    !hasEscalated;
  const repeat = useRepeat(wasAbsorbed ? restart.id : undefined, hasEscalated, () => crash(spec.id));
  const actionNow = (): TopicAction => {
    if (!data.running.includes(spec.id) && (data.restart !== null || data.running.length === 0))
      return { label: "Start the application again", onPress: () => void reopenWith(session, {}) };
    if (wasAbsorbed && parent !== undefined && parent.intensity <= REPEATS_MAX)
      return { label: "Crash it until its supervisor gives up", onPress: () => repeat(parent.intensity + 1) };
    const press = (): void => crash(spec.id);
    return { label: `Crash ${spec.id}`, onPress: data.running.includes(spec.id) ? press : undefined };
  };
  const select = (id: string): void => {
    repeat(0);
    choose(id);
  };
  const outcome = treeOutcome(data, restart, spec.id);
  return (
    <Topic outcome={{ ...outcome, isSteady: restart === null }} action={actionNow()}>
      <RestartPicture
        lanes={treeLanes(data, restart)}
        restart={restart}
        forecast={forecastOf(data.impacts.find(({ id }) => id === spec.id))}
        chosen={spec.id}
        onChoose={(id) => {
          setPutAway(data.restart?.id);
          select(id);
        }}
        onCrash={(id) => {
          select(id);
          crash(id);
        }}
      />
    </Topic>
  );
}

/** Crashes again after each restart that the supervisor has absorbed. The result sets how often at most. */
function useRepeat(
  absorbedId: string | undefined,
  isDone: boolean,
  crash: () => void,
): (times: number) => void {
  const [{ left, lastId }, setState] = useState({ left: 0, lastId: "" });
  if (isDone && left > 0) setState({ left: 0, lastId });
  const onDue = useEffectEvent(crash);
  useEffect(() => {
    if (left === 0 || absorbedId === undefined || absorbedId === lastId) return undefined;
    const timer = setTimeout(() => {
      setState({ left: left - 1, lastId: absorbedId });
      onDue();
    }, REPEAT_MS);
    return () => clearTimeout(timer);
  }, [left, lastId, absorbedId]);
  return (times) => setState({ left: times, lastId: "" });
}
