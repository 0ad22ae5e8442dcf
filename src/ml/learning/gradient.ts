/** Computes one worker's gradient for a step of data-parallel training, without changing the model. */

import type { Dataset } from "./dataset.ts";
import { areWeightsOf, type PackedModel } from "./model.ts";
import { trainOnRows } from "./training.ts";

/** The shared model has no momentum, because it would be stale before it is used. */
export type SharedModel = Pick<PackedModel, "shape" | "weights">;

/** One batch's update: the change of each weight, in single precision. */
export interface Push {
  readonly change: Float32Array;
  /** Mean loss over the rows, before the change. */
  readonly loss: number;
}

/** `−learningRate · ∇` over all rows as one batch. The update is zero if it would take a weight out of range. */
export function pushOf(
  { shape, weights }: SharedModel,
  dataset: Dataset,
  rows: Uint32Array,
  learningRate: number,
): Push {
  const before = new Float64Array(weights);
  const model = { shape, weights: before, velocity: new Float64Array(weights.length) };
  const step = trainOnRows(model, dataset, rows, { learningRate, momentum: 0, batchSize: rows.length });
  const change = new Float32Array(weights.length);
  if (step.diverged) return { change, loss: Number.MAX_VALUE };
  for (let i = 0; i < change.length; i++)
    change[i] = (step.model.weights[i] as number) - (before[i] as number);
  return { change, loss: step.lossMean };
}

/** The weights after these changes, or the weights as they were when one would leave the range. */
export function withPushes({ shape, weights }: SharedModel, changes: readonly Float32Array[]): Float32Array {
  const next = new Float64Array(weights);
  for (const change of changes)
    for (let i = 0; i < next.length; i++) next[i] = (next[i] as number) + (change[i] as number);
  const rounded = new Float32Array(next);
  return areWeightsOf(shape, rounded) ? rounded : weights;
}
