/** Keeps a press that comes before the run is ready for it, and carries it out as soon as it is. */
import { useEffect, useState } from "react";
import type { TopicAction } from "./contract.ts";

/** `action` cannot be pressed while `isEarly`. The result can, and then says `waitingLabel`. */
export function useEarlyPress(action: TopicAction, isEarly: boolean, waitingLabel: string): TopicAction {
  const [isWaiting, setWaiting] = useState(false);
  useEffect(() => {
    if (!isWaiting || isEarly) return;
    setWaiting(false);
    action.onPress?.();
  });
  if (isWaiting) return { label: waitingLabel, onPress: undefined };
  return isEarly ? { ...action, onPress: () => setWaiting(true) } : action;
}
