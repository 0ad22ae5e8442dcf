/** Keeps the run paused while a screen covers it. */

import { useEffect } from "react";
import { useRun } from "../state/hooks.ts";
import { useSession } from "./session-context.tsx";

export function usePausedRun(): void {
  const session = useSession();
  const isPlaying = useRun((run) => run.playing);
  useEffect(() => {
    if (isPlaying) void session.transport({ kind: "pause" });
  }, [session, isPlaying]);
}
