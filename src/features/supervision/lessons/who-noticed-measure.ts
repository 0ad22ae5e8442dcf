/** What L1 measures: nineteen workers after five minutes, with and without a supervisor. */

import type { Measured, OpenRun } from "../../../analysis/lessons/lesson.ts";
import { lineOf } from "../../../analysis/lessons/measure.ts";

const FIVE_MINUTES_US = 300_000_000;

export function measureWhoNoticed(open: OpenRun): Measured {
  const run = open({ scenario: "who-noticed" });
  run.advance(FIVE_MINUTES_US, Number.POSITIVE_INFINITY);
  return {
    alive: lineOf(run, "alive", "merely spawned"),
    noticed: lineOf(run, "noticed", "merely spawned"),
    supervised: lineOf(run, "alive", "supervised"),
    restarts: lineOf(run, "noticed", "supervised"),
  };
}
