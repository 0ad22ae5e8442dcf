/** Measuring a model on rows it was not trained on. */

import { assert } from "#beam/base/index.ts";
import { isSameVector, sum } from "#beam/numeric/index.ts";
import type { Dataset } from "./dataset.ts";
import type { Model, PackedModel } from "./model.ts";
import { checkFit } from "./training.ts";
import { borrowWorkspace, type Workspace } from "./workspace.ts";

/**
 * Result over `rows` rows: how many classes were right, that share, and the mean cross-entropy in nats. For regression
 * `correct` is 0, the loss is Huber's, and `accuracy` is R², or 0 for a model that is worse than predicting the mean.
 */
export interface Evaluation {
  readonly rows: number;
  readonly correct: number;
  readonly accuracy: number;
  readonly loss: number;
}

/** One entry for each row: a class, or a standardised value. */
export function emptyPredictions({ rows, targets }: Dataset): Uint8Array | Float32Array {
  return targets === undefined ? new Uint8Array(rows) : new Float32Array(rows);
}

/** Runs every row of the dataset through the model. The predictions are written to `predictions`, if given. */
export function evaluate(
  model: Model | PackedModel,
  dataset: Dataset,
  predictions?: Uint8Array | Float32Array,
): Evaluation {
  checkFit(model, dataset);
  assert(dataset.rows >= 1, "an evaluation needs at least one row");
  const work = borrowWorkspace(model, dataset);
  const { rows, targets } = dataset;
  let correct = 0;
  let squaredError = 0;
  let lossSum = 0;
  for (let row = 0; row < dataset.rows; row++) {
    lossSum += work.lossOf(dataset, row);
    if (targets !== undefined) squaredError += square(work.predicted - (targets[row] as number));
    else if (work.predicted === dataset.labels[row]) correct++;
    if (predictions !== undefined) predictions[row] = work.predicted;
  }
  const accuracy = targets === undefined ? correct / rows : rSquared(squaredError, targets);
  return { rows, correct, accuracy, loss: lossSum / rows };
}

interface Validation {
  readonly weights: Float32Array;
  readonly evaluation: Evaluation;
  readonly predictions: Uint8Array | Float32Array;
}

const lastValidations = new WeakMap<Dataset, Validation>();

/**
 * As `evaluate`, but it reuses the dataset's last result for equal weights. All agents start with the same weights, and
 * a control model equals its agent's until a variable changes.
 */
export function validationOf(model: PackedModel, dataset: Dataset): Validation {
  const { weights } = model;
  const last = lastValidations.get(dataset);
  if (last !== undefined && isSameVector(last.weights, weights)) return last;
  const predictions = emptyPredictions(dataset);
  const validation = { weights, evaluation: evaluate(model, dataset, predictions), predictions };
  lastValidations.set(dataset, validation);
  return validation;
}

function rSquared(squaredError: number, targets: Float32Array): number {
  const mean = sum(targets) / targets.length;
  const total = targets.reduce((sum, value) => sum + square(value - mean), 0);
  return squaredError < total ? 1 - squaredError / total : 0;
}

function square(value: number): number {
  return value * value;
}

/** The loss of each of the dataset's first rows. */
export function lossesOfFirstRows(model: PackedModel, dataset: Dataset, rowsMax: number): Float32Array {
  const work = borrowWorkspace(model, dataset);
  return Float32Array.from({ length: Math.min(rowsMax, dataset.rows) }, (_, row) =>
    work.lossOf(dataset, row),
  );
}

/** The cross-entropy of each of the chosen rows under the model in the workspace. */
export function lossesOfRows(work: Workspace, dataset: Dataset, chosen: Uint32Array): Float64Array {
  const losses = new Float64Array(chosen.length);
  for (let i = 0; i < chosen.length; i++) losses[i] = work.lossOf(dataset, chosen[i] as number);
  return losses;
}
