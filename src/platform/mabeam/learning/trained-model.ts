/** A model as it leaves training, for exports and for serving: its layers, and what their inputs and outputs mean. */

import type { Result } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { exp } from "../../../engine/numeric/index.ts";
import type { Parameters, Resources } from "../../../engine/world/scenario.ts";
import type { Target } from "./dataset.ts";
import type { DenseLayer, Layer } from "./layers.ts";
import { layoutOf, type ModelShape } from "./model.ts";
import type { Preprocessing } from "./preprocessing.ts";

declare module "../../../engine/world/scenario.ts" {
  interface Scenario {
    /** The model that `export --format onnx` writes, or why there is none now. Must not touch the nodes. */
    readonly trainedModel?: ReadTrainedModel;
  }
}

export type ReadTrainedModel = (
  nodes: readonly Node[],
  given: { readonly parameters: Parameters; readonly resources: Resources },
) => Result<TrainedModel>;

/** What a classifier's outputs are. The largest always gives the class, but mere `scores` give no probabilities. */
export type ClassScores = "logits" | "probabilities" | "scores";

export interface TrainedModel {
  /** Where it comes from, such as "agent_03 after 40 tasks". */
  readonly source: string;
  /** The last gives a score for each class, or the standardised value of a regression. */
  readonly layers: readonly Layer[];
  readonly classScores: ClassScores;
  /** Both are undefined for the digits. */
  readonly preprocessing: Preprocessing | undefined;
  readonly target: Target | undefined;
  /** Such as `validation_accuracy`. */
  readonly metrics: Readonly<Record<string, number>>;
}

/** The layers share the memory of `weights`. */
export function layersOf(shape: ModelShape, weights: Float32Array | Float64Array): readonly DenseLayer[] {
  const { hiddenBias, output, outputBias } = layoutOf(shape);
  return [
    {
      kind: "dense",
      weights: weights.subarray(0, hiddenBias),
      biases: weights.subarray(hiddenBias, output),
      activation: "relu",
    },
    {
      kind: "dense",
      weights: weights.subarray(output, outputBias),
      biases: weights.subarray(outputBias),
      activation: "none",
    },
  ];
}

/** The last layer's outputs for one row. It sums in the order of `network.ts`, so both give the same bits. */
export function applyLayers(layers: readonly DenseLayer[], features: ArrayLike<number>): number[] {
  let values = Array.from(features);
  for (const { weights, biases, activation } of layers) {
    const sums = Array.from(biases);
    for (let i = 0; i < values.length; i++) {
      const value = values[i] as number;
      if (value === 0) continue;
      for (let j = 0, at = i * sums.length; j < sums.length; j++, at++)
        sums[j] = (sums[j] as number) + value * (weights[at] as number);
    }
    values = activation === "relu" ? sums.map((sum) => Math.max(0, sum)) : sums;
  }
  return values;
}

export function softmax(logits: readonly number[]): number[] {
  const max = Math.max(...logits);
  const powers = logits.map((logit) => exp(logit - max));
  const sum = powers.reduce((total, power) => total + power, 0);
  return powers.map((power) => power / sum);
}
