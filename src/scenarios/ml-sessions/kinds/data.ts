/** The rows that sessions work on, and a model's outputs and scores on them. */

import { createPrng, percentText } from "#beam/base/index.ts";
import { nextIndex, sum } from "#beam/numeric/index.ts";
import { type LearningTask, shapeFor } from "#mabeam/platform/index.ts";
import {
  applyLayers,
  type Dataset,
  flopsOfForward,
  initModel,
  layersOf,
  type PackedModel,
  packModel,
  type StepOptions,
  softmax,
  takeRows,
  trainOnRows,
} from "#ml/learning/index.ts";

export interface SessionData {
  readonly train: Dataset;
  /** Validation rows by which a session chooses a winner. */
  readonly selection: Dataset;
  /**
   * The other validation rows, on which its result is scored. The platform's votes use both halves, so these are no test
   * scores.
   */
  readonly check: Dataset;
}

const HALF_ROWS_MAX = 300;

export function sessionDataOf({ train, heldOut }: LearningTask): SessionData {
  const length = Math.max(1, Math.min(HALF_ROWS_MAX, Math.floor(heldOut.rows / 2)));
  const half = (first: number): Dataset =>
    takeRows(
      heldOut,
      Array.from({ length }, (_, row) => (2 * row + first) % heldOut.rows),
    );
  return { train, selection: half(0), check: half(1) };
}

export function isRegression({ targets }: Dataset): boolean {
  return targets !== undefined;
}

export function formatScore(score: number, dataset: Dataset): string {
  return isRegression(dataset) ? `R² ${score.toFixed(3)}` : percentText(score, 1);
}

/** Row by row: the probability of each class, or the one standardised value. */
export function predict(model: PackedModel, dataset: Dataset): Float32Array {
  const { rows, features, featureCount, classCount } = dataset;
  const layers = layersOf(model.shape, model.weights);
  const outputs = new Float32Array(rows * classCount);
  for (let row = 0; row < rows; row++) {
    const logits = applyLayers(layers, features.subarray(row * featureCount, (row + 1) * featureCount));
    outputs.set(isRegression(dataset) ? logits : softmax(logits), row * classCount);
  }
  return outputs;
}

export function predictedClass(outputs: Float32Array, row: number, { classCount }: Dataset): number {
  const own = outputs.subarray(row * classCount, (row + 1) * classCount);
  return own.indexOf(Math.max(...own));
}

/** Accuracy, or R² with a floor of 0 as elsewhere on the platform. */
export function scoreOf(outputs: Float32Array, dataset: Dataset): number {
  const { targets, labels, rows } = dataset;
  if (targets === undefined)
    return labels.filter((label, row) => predictedClass(outputs, row, dataset) === label).length / rows;
  const mean = sum(targets) / rows;
  const squares = (centre: (row: number) => number): number =>
    sum(Array.from(targets, (target, row) => (target - centre(row)) * (target - centre(row))));
  const [residual, total] = [squares((row) => outputs[row] as number), squares(() => mean)];
  return residual < total ? 1 - residual / total : 0;
}

const BATCH_SIZE = 32;

/** A new model, trained on `steps` random batches. After a divergence it is the untrained one. */
export function trainNewModel(
  dataset: Dataset,
  options: Omit<StepOptions, "batchSize"> & { readonly steps: number },
  seed: number,
): { readonly model: PackedModel; readonly flops: number; readonly diverged: boolean } {
  const random = createPrng("session model", seed);
  const model = packModel(initModel(shapeFor(dataset), random));
  const rows = Uint32Array.from({ length: options.steps * BATCH_SIZE }, () =>
    nextIndex(random, dataset.rows),
  );
  return trainOnRows(model, dataset, rows, { ...options, batchSize: BATCH_SIZE });
}

export function flopsOfScoring({ shape }: PackedModel, ...datasets: readonly Dataset[]): number {
  return flopsOfForward(shape, sum(datasets.map(({ rows }) => rows)));
}
