/**
 * A playing run is ahead of its picture, so a button that aims at the picture's lock holder or leader could hit another node.
 *
 * Invariant: a press is carried out on the run's exact state. The run stops for that, and then plays on. (A figure goes
 * back to its picture's moment instead.)
 */

import { use, useEffect, useState } from "react";
import { runStore, uiStore, useRun } from "../../state/hooks.ts";
import { playIfPaused } from "../../state/play-if-paused.ts";
import { SessionContext } from "../../state/session-context.tsx";
import { addNotice } from "../../state/ui-store.ts";
import type { TopicAction } from "./contract.ts";

/**
 * Returns the button's handler. `action` has to be that of the newest frame. Unless it leaves the clock, a press also plays a
 * paused run. One that is not aimed at anything in the run is carried out at once.
 */
export function useExactPress(action: TopicAction, isAimed = true): () => void {
  const session = use(SessionContext);
  const [pressed, setPressed] = useState<string>();
  const isStopped = useRun((run) => pressed !== undefined && !run.playing);
  useEffect(() => {
    if (pressed === undefined || !isStopped) return;
    setPressed(undefined);
    const isHit = action.label === pressed && action.onPress !== undefined;
    if (isHit) action.onPress?.();
    else addNotice(uiStore, "info", `“${pressed}” missed: the run had moved on, so nothing was done.`);
    if (!isHit || !action.leavesClock) void session?.client.transport({ kind: "play" });
  });
  return () => {
    if (action.onPress === undefined || pressed !== undefined) return;
    const { run } = runStore.getState().assigns;
    const isSettled = run?.seekPercent === null;
    if (session && isSettled && run.playing && isAimed) {
      setPressed(action.label);
      void session.client.transport({ kind: "pause" });
      return;
    }
    action.onPress();
    if (!action.leavesClock && session) playIfPaused(session);
  };
}
