/** Measures lesson 25: validation accuracy under the mean and under Multi-Krum, before and during each attack. */

import type { Measured } from "../../../analysis/experiments/order.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { ensure } from "../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../teaching/lessons/model/lesson.ts";
import { summarizeFederation } from "../readings.ts";
import { ATTACK_US, ATTACKS, END_US, ESCALATE_US, PARAMETERS } from "./model-poisoning-setup.ts";

/** In percent: of the run's own rule, and of the mean where that is trained beside it. */
function accuraciesOf({ world }: Run): { readonly own: number; readonly mean: number } {
  const { accuracy, baselineAccuracy = accuracy } = ensure(
    summarizeFederation(world.nodes) ?? undefined,
    "the federation is running",
  );
  return { own: 100 * accuracy, mean: 100 * baselineAccuracy };
}

function measurePoisoning(open: OpenRun): Measured {
  const run = open({ scenario: "federated", parameters: PARAMETERS, inputs: ATTACKS });
  const at = (us: number) => {
    run.advance(us, Number.POSITIVE_INFINITY);
    return accuraciesOf(run);
  };
  const [clean, two, four] = [at(ATTACK_US), at(ESCALATE_US), at(END_US)];
  return { cleanMean: clean.mean, cleanKrum: clean.own, mean: two.mean, krum: two.own, overrun: four.own };
}

export const modelPoisoningMeasure: LessonMeasure = {
  id: "model-poisoning",
  measure: measurePoisoning,
  counterExamples: {
    "averaging-dilutes": (run) => accuraciesOf(run).own < 20,
    "the-server-must-know-the-attackers": (run) => accuraciesOf(run).own > 85 && accuraciesOf(run).mean < 20,
    "an-honest-majority-is-enough": (run) => accuraciesOf(run).own < 20,
  },
};
