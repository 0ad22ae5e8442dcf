/** Measures lesson 1: nineteen workers after five minutes, with and without a supervisor. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { lineOf } from "../../../../teaching/lessons/model/measure.ts";

const FIVE_MINUTES_US = 300_000_000;

function measureWhoNoticed(open: OpenRun): Measured {
  const run = open({ scenario: "who-noticed" });
  run.advance(FIVE_MINUTES_US, Number.POSITIVE_INFINITY);
  return {
    alive: lineOf(run, "alive", "merely spawned"),
    noticed: lineOf(run, "noticed", "merely spawned"),
    supervised: lineOf(run, "alive", "supervised"),
    restarts: lineOf(run, "noticed", "supervised"),
  };
}

export const whoNoticedMeasure: LessonMeasure = {
  id: "who-noticed",
  measure: measureWhoNoticed,
  counterExamples: {
    "somebody-would-have-noticed": (run) =>
      lineOf(run, "crashed", "merely spawned") > 5 && lineOf(run, "noticed", "merely spawned") === 0,
    "half-of-them": (run) => lineOf(run, "alive", "merely spawned") <= 6,
    "supervised-do-not-crash": (run) =>
      lineOf(run, "crashed", "supervised") > 2 * lineOf(run, "crashed", "merely spawned") &&
      lineOf(run, "alive", "supervised") === 19,
  },
};
