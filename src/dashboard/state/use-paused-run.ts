/** Keeps the run paused while a screen covers it. */

import { useEffect, useRef } from "react";
import { runStore, useRun } from "./hooks.ts";
import { useSession } from "./session-context.tsx";

/** A screen that `startsRuns` closes only once its run has opened, and that run's first frame may come sooner. It must play on. */
export function usePausedRun({ startsRuns = false } = {}): void {
  const requestsAtStart = useRef(runStore.getState().openRequests);
  const session = useSession();
  const isPlaying = useRun((run) => run.playing);
  useEffect(() => {
    const isOwnRun = startsRuns && runStore.getState().openRequests !== requestsAtStart.current;
    if (isPlaying && !isOwnRun) void session.transport({ kind: "pause" });
  }, [session, isPlaying, startsRuns]);
}
