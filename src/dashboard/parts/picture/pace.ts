/** Tells pictures how fast their clock runs, so that they can leave a steady motion to the browser. */
import { createContext } from "react";
import type { RunAssigns } from "#worker/assigns/views.ts";

/** Virtual seconds per second while the clock runs steadily, and otherwise 0. */
export const Pace = createContext(0);

/** A lagging run has no pace: the browser's animations never yield, and would take the processor that the run needs. */
export function paceOf(run: RunAssigns | undefined): number {
  if (!run?.playing || run.isLagging || run.seekPercent !== null) return 0;
  const speed = run.slowMotion ?? run.speed;
  return Number.isFinite(speed) ? speed : 0;
}
