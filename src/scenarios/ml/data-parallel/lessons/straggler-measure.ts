/** Measures lesson 12: three training runs side by side, first with one slow worker, then with random slowdowns. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure, SECOND_US } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { lineOf } from "../../../../teaching/lessons/model/measure.ts";

const LEARNING_S = 8;
const CHANCE_S = 20;
const WAYS = ["waits for all", "waits for seven", "waits for nobody"] as const;

/** The loss averaged over the seconds so far, which rewards fast convergence. */
function meanLoss(run: Run, way: string): number {
  const losses = run.samples.flatMap(({ charts }) => charts["loss"]?.[way] ?? []);
  return losses.reduce((sum, loss) => sum + loss, 0) / losses.length;
}

function measureStraggler(open: OpenRun): Measured {
  const run = open({ scenario: "straggler" });
  run.advance(LEARNING_S * SECOND_US, Number.POSITIVE_INFINITY);
  const [all, seven, nobody] = WAYS.map((way) => lineOf(run, "updates", way) / LEARNING_S);
  const losses = WAYS.map((way) => meanLoss(run, way));
  const best = WAYS[losses.indexOf(Math.min(...losses))];
  const chance = open({ scenario: "straggler", parameters: { slowWorkers: 0, slowPerMille: 50 } });
  chance.advance(CHANCE_S * SECOND_US, Number.POSITIVE_INFINITY);
  return {
    all: ensure(all, "one waits for all"),
    seven: ensure(seven, "one waits for seven"),
    nobody: ensure(nobody, "one waits for nobody"),
    best: ensure(best, "one of them has learnt most").replaceAll(" ", "-"),
    staleness: lineOf(run, "staleness", "waits for nobody"),
    step: (CHANCE_S * 1_000) / lineOf(chance, "updates", "waits for all"),
  };
}

export const stragglerMeasure: LessonMeasure = {
  id: "straggler",
  measure: measureStraggler,
  counterExamples: {
    "the-average-counts": (run) => lineOf(run, "updates", "waits for all") <= 8,
    "most-updates-wins": (run) => meanLoss(run, "waits for seven") < meanLoss(run, "waits for nobody"),
    "wait-for-quality": (run) => meanLoss(run, "waits for all") > meanLoss(run, "waits for nobody"),
  },
};
