/** A model as it leaves training, for exports and for serving: its layers, and what their inputs and outputs mean. */

import type { Result } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { exp, sum } from "#beam/numeric/index.ts";
import type { Parameters, Resources } from "#beam/world/scenario.ts";
import type { Target } from "./dataset.ts";
import type { FrameTask } from "./frame.ts";
import type { DenseLayer, Layer } from "./layers.ts";
import { layoutOf, type ModelShape } from "./model.ts";
import type { Preprocessing } from "./preprocessing.ts";
import { shapeOfWeights } from "./width.ts";

export type ReadTrainedModel = (
  nodes: readonly Node[],
  given: { readonly parameters: Parameters; readonly resources: Resources },
) => Result<TrainedModel>;

/** What a classifier's outputs are. The largest always gives the class, but mere `scores` give no probabilities. */
export type ClassScores = "logits" | "probabilities" | "scores";

/** What it takes to predict from a row of a task's features. */
export interface Predictor {
  /** The last gives a score for each class, or the standardised value of a regression. */
  readonly layers: readonly Layer[];
  readonly classScores: ClassScores;
  /** Present if the layers take a row of this frame instead. */
  readonly frameTask?: FrameTask;
}

export interface TrainedModel extends Predictor {
  /** Where it comes from, such as "agent_03 after 40 tasks". */
  readonly source: string;
  /** Both are undefined for the digits. */
  readonly preprocessing: Preprocessing | undefined;
  readonly target: Target | undefined;
  /** Such as `validation_accuracy`. */
  readonly metrics: Readonly<Record<string, number>>;
}

/** The layers share the memory of `weights`, whose length gives the width. */
export function layersOf(shape: ModelShape, weights: Float32Array | Float64Array): readonly DenseLayer[] {
  const { hiddenBias, output, outputBias } = layoutOf(shapeOfWeights(shape, weights));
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

export function softmax(logits: readonly number[]): number[] {
  const max = Math.max(...logits);
  const powers = logits.map((logit) => exp(logit - max));
  const total = sum(powers);
  return powers.map((power) => power / total);
}
