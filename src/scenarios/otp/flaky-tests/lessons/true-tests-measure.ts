/** Measures lesson 15: one minute of tests, and how often a small sample of them misleads. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { lineOf } from "../../../../teaching/lessons/model/measure.ts";
import { MINUTE_US } from "./true-tests-setup.ts";

const TOLD = "is told";
const SLOWER = "is told, slower service";

/** Per cent of the seconds in which the slower service looks as quick as the other or quicker. */
function misledBy(run: Run, chart: "ten" | "two-hundred"): number {
  const looks = run.samples.flatMap(({ charts }) => {
    const before = charts[chart]?.[TOLD];
    const after = charts[chart]?.[SLOWER];
    return before === undefined || after === undefined ? [] : [after <= before];
  });
  return (100 * looks.filter((isMisled) => isMisled).length) / looks.length;
}

function measureTrueTests(open: OpenRun): Measured {
  const run = open({ scenario: "true-tests" });
  run.advance(MINUTE_US, Number.POSITIVE_INFINITY);
  const longer = open({ scenario: "true-tests", parameters: { sleepMs: 200 } });
  longer.advance(MINUTE_US, Number.POSITIVE_INFINITY);
  return {
    failed: lineOf(run, "failed", "sleeps"),
    told: ensure(lineOf(run, "two-hundred", TOLD), "there were enough tests"),
    longer: lineOf(longer, "two-hundred", "sleeps"),
    ten: misledBy(run, "ten"),
    many: misledBy(run, "two-hundred"),
    left: lineOf(run, "left", "leaves things behind"),
  };
}

export const trueTestsMeasure: LessonMeasure = {
  id: "true-tests",
  measure: measureTrueTests,
  counterExamples: {
    "fifty-is-plenty": (run) => lineOf(run, "failed", "sleeps") > 3 && lineOf(run, "failed", "is told") === 0,
    "just-sleep-longer": (run) => lineOf(run, "ten", "sleeps") > 5 * lineOf(run, "two-hundred", "is told"),
    "ten-are-enough": (run) => misledBy(run, "ten") > misledBy(run, "two-hundred"),
  },
};
