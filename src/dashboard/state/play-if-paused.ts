/** Starts the clock after a press whose effect takes time to show. */

import { runStore } from "./hooks.ts";
import type { Session } from "./session.ts";

/** A run that is seeking is left to arrive. */
export function playIfPaused(session: Session): void {
  const { run } = runStore.getState().assigns;
  if (run?.playing === false && run.seekPercent === null) void session.transport({ kind: "play" });
}
