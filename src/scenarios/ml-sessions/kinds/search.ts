/** Random search over learning rate and momentum. The trials run on all agents at once, from the same initial weights. */

import { createPrng } from "#beam/base/index.ts";
import { nextIndex, nextOpenUnit, power } from "#beam/numeric/index.ts";
import { roundTo2Digits } from "#mabeam/agents/core/index.ts";
import { evaluate } from "#ml/learning/index.ts";
import { flopsOfScoring, trainNewModel } from "./data.ts";
import type { Workflow } from "./workflow.ts";

const TRIALS = 8;
const STEPS = 30;
const MOMENTA = [0, 0.5, 0.8, 0.9];

type Trial = { readonly learningRate: number; readonly momentum: number; readonly seed: number };
type Measured = { readonly name: string; readonly loss: number; readonly score: number };

function nameOf({ learningRate, momentum }: Trial): string {
  return `lr ${learningRate}, momentum ${momentum}`;
}

function trialsOf(seed: number): readonly Trial[] {
  const random = createPrng("search", seed);
  return Array.from({ length: TRIALS }, (_, index) => {
    // One rate from each eighth of the logarithmic range 0.001 to 1, so that no two trials are alike.
    const learningRate = roundTo2Digits(power(10, (3 * (index + nextOpenUnit(random))) / TRIALS - 3));
    return { learningRate, momentum: MOMENTA[nextIndex(random, MOMENTA.length)] as number, seed };
  });
}

export const search: Workflow<Trial, Measured> = {
  participants: [1, TRIALS],
  question: () => `Which learning rate and momentum train a new model best in ${STEPS} steps?`,
  next({ seed }, [trials]) {
    if (trials === undefined)
      return trialsOf(seed).map((input, index) => ({ title: `Trial ${index + 1}: ${nameOf(input)}`, input }));
    const outputs = trials.map(({ output }) => output);
    const best = outputs.reduce((a, b) => (b.loss < a.loss ? b : a));
    const members = outputs.map(({ name, score }) => ({ name, score }));
    return {
      status: "completed",
      result: { kind: "hyperparameter_search", winner: best.name, score: best.score, members },
    };
  },
  work(trial, { train, selection, check }) {
    const { model, flops, diverged } = trainNewModel(train, { ...trial, steps: STEPS }, trial.seed);
    const { loss } = evaluate(model, selection);
    return {
      output: { name: nameOf(trial), loss, score: evaluate(model, check).accuracy },
      text: diverged ? "diverged" : `selection loss ${loss.toFixed(3)}`,
      flops: flops + flopsOfScoring(model, selection, check),
    };
  },
};
