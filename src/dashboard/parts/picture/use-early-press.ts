/**
 * Keeps a press that comes before the run is ready for it, and carries it out as soon as it is.
 *
 * Invariant: a press never outlives its run. It is dropped when another run is opened, or this one is rewound to before the press.
 */
import { useEffect, useState } from "react";
import { runStore, useRunState } from "../../state/hooks.ts";
import { isSameRunAs, type RunState } from "../../state/run-store.ts";
import type { TopicAction } from "./contract.ts";

const timeOf = ({ assigns }: RunState): number => assigns.run?.nowUs ?? 0;

/** `action` cannot be pressed while `isEarly`. The result can, and then says `waitingLabel`. */
export function useEarlyPress(action: TopicAction, isEarly: boolean, waitingLabel: string): TopicAction {
  const [atPress, setAtPress] = useState<RunState>();
  const isWaiting = useRunState(
    (now) => atPress !== undefined && isSameRunAs(atPress, now) && timeOf(now) >= timeOf(atPress),
  );
  useEffect(() => {
    if (atPress === undefined || (isWaiting && isEarly)) return;
    setAtPress(undefined);
    if (isWaiting) action.onPress?.();
  });
  if (isWaiting) return { label: waitingLabel, onPress: undefined };
  return isEarly ? { ...action, onPress: () => setAtPress(runStore.getState()) } : action;
}
