/** Measures lesson 14: how four alert rules score over an hour with twenty hidden degradations. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { lineOf } from "../../../../teaching/lessons/model/measure.ts";
import { THRESHOLDS } from "./wake-me-setup.ts";

const HOUR_US = 3_600_000_000;
const SLEEPERS = ["light", "fair", "deep"] as const;

/** The seconds in which tail latency exceeded the middle threshold. */
function badSeconds({ samples }: Run) {
  return samples.flatMap(({ charts }) => {
    const { p99 = 0, "mean of p99s": meanOfP99s = 0 } = charts["slowest"] ?? {};
    return p99 > THRESHOLDS[1] ? [{ p99, meanOfP99s, mean: charts["mean"]?.["answer"] ?? 0 }] : [];
  });
}

function measureWakeMe(open: OpenRun): Measured {
  const [lightMs, fairMs, deepMs] = THRESHOLDS;
  const run = open({ scenario: "wake-me", parameters: { lightMs, fairMs, deepMs, meanMs: fairMs } });
  run.advance(HOUR_US, Number.POSITIVE_INFINITY);
  const each = (chart: string): number[] => SLEEPERS.map((id) => lineOf(run, chart, id));
  const bad = badSeconds(run);
  const meanOf = (pick: (second: (typeof bad)[number]) => number): number =>
    bad.reduce((sum, second) => sum + pick(second), 0) / bad.length;
  return {
    nothing: each("for_nothing"),
    found: each("found"),
    delay: each("delay"),
    byMean: lineOf(run, "found", "mean"),
    p99: meanOf(({ p99 }) => p99),
    mean: meanOf(({ mean }) => mean),
    apart: meanOf(({ p99, meanOfP99s }) => (100 * meanOfP99s) / p99),
  };
}

export const wakeMeMeasure: LessonMeasure = {
  id: "wake-me",
  measure: measureWakeMe,
  counterExamples: {
    "sensitive-misses-nothing": (run) => lineOf(run, "found", "light") < lineOf(run, "found", "fair"),
    "mean-sees-it": (run) => lineOf(run, "slowest", "p99") > 800 && lineOf(run, "mean", "answer") < 100,
    "high-is-only-late": (run) => lineOf(run, "found", "deep") === 0 && lineOf(run, "found", "fair") >= 4,
  },
};
