/** The flawed versions that a user can deploy. Nothing marks them as flawed: they have to be caught by measurement. */

import { layersOf, type ModelShape } from "../../../platform/mabeam/learning/index.ts";
import type { Flaw } from "./names.ts";
import type { Candidate } from "./registry.ts";

const SLOW_DELAY_US = 200_000;

export function sourceOfFlawed(flaw: Flaw): string {
  return `the user (${flaw})`;
}

export function flawedCopy({ weights }: Candidate, flaw: Flaw, shape: ModelShape): Candidate {
  const copy = { source: sourceOfFlawed(flaw), weights, score: null, delayUs: 0 };
  switch (flaw) {
    case "bad":
      return { ...copy, weights: withWrongOutputs(weights, shape) };
    case "slow":
      return { ...copy, delayUs: SLOW_DELAY_US };
    case "corrupt":
      return { ...copy, weights: weights.slice(0, weights.length >> 1) };
  }
}

/** An off-by-one mistake in the class labels; for a regression, the wrong sign. */
function withWrongOutputs(original: Float32Array, shape: ModelShape): Float32Array {
  const copy = original.slice();
  const { outputs } = shape;
  for (const { weights, biases } of layersOf(shape, copy).slice(-1))
    for (const values of [weights, biases]) {
      const shifted = (i: number): number => values[i - (i % outputs) + ((i + 1) % outputs)] as number;
      values.set(Array.from(values, (value, i) => (outputs === 1 ? -value : shifted(i))));
    }
  return copy;
}
