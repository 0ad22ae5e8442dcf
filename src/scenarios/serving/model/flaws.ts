/** The flawed versions that a user can deploy. Nothing marks them as flawed: they have to be caught by measurement. */

import { layersOf, type ModelShape } from "#ml/learning/index.ts";
import type { Flaw } from "./names.ts";
import type { Candidate } from "./registry.ts";
import type { StoredModel } from "./stored-model.ts";

const SLOW_DELAY_US = 200_000;

export function sourceOfFlawed(flaw: Flaw): string {
  return `the user (${flaw})`;
}

export function flawedCopy(stable: Candidate, flaw: Flaw, shape: ModelShape): Candidate {
  const model =
    "weights" in stable ? flawedNetwork(stable.weights, flaw, shape) : flawedArtifact(stable, flaw);
  return {
    source: sourceOfFlawed(flaw),
    ...model,
    score: null,
    delayUs: flaw === "slow" ? SLOW_DELAY_US : 0,
  };
}

function flawedNetwork(weights: Float32Array, flaw: Flaw, shape: ModelShape): StoredModel {
  if (flaw === "bad") return { weights: withWrongOutputs(weights, shape) };
  return { weights: flaw === "corrupt" ? weights.slice(0, weights.length >> 1) : weights };
}

function flawedArtifact(
  { origin, artifact, hasWrongOutputs = false }: Extract<StoredModel, { origin: string }>,
  flaw: Flaw,
): StoredModel {
  return {
    origin,
    artifact: flaw === "corrupt" ? null : artifact,
    hasWrongOutputs: hasWrongOutputs || flaw === "bad",
  };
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
