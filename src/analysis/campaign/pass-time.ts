/** Advances a run while guarding against livelock: a million events at one virtual instant count as a violation. */

import type { FirstViolation } from "#beam/world/checks.ts";
import type { Run } from "../run/run.ts";

/** More than the largest world that campaigns run handles at one instant. */
export const INSTANT_EVENTS_MAX = 1_000_000;

/** Runs up to `untilUs` or a violation. Returns false if virtual time stops advancing first. */
export function passTime(run: Run, untilUs: number, eventsMax = INSTANT_EVENTS_MAX): boolean {
  const { world } = run;
  for (;;) {
    const beforeUs = world.nowUs;
    if (run.advance(untilUs, eventsMax) < eventsMax) return true;
    if (world.nowUs === beforeUs) return false;
  }
}

/** The violation to report for a livelocked run. */
export function standstillOf({ world: { nowUs } }: Run): FirstViolation {
  const text = `more than ${INSTANT_EVENTS_MAX} events at one instant: probably a livelock`;
  return { atUs: nowUs, text, event: undefined, checker: "time_passes" };
}
