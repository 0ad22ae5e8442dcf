/**
 * Training by stochastic gradient descent with momentum (Polyak's heavy ball): v ← μ·v − η·∇, w ← w + v; or by Adam.
 *
 * A diverging learning rate is an everyday event in this world (agents propose values), so it is an answer: the model is
 * returned as it was given and no NaN can reach a state, a message or a vote.
 */

import { assert } from "#beam/base/index.ts";
import type { UniformSource } from "#beam/numeric/index.ts";
import { adamStepOf, type Optimiser } from "./adam.ts";
import type { BatchCursor } from "./batches.ts";
import { drawRows } from "./batches.ts";
import { flopsOfStep } from "./cost.ts";
import type { Dataset } from "./dataset.ts";
import type { Model, PackedModel } from "./model.ts";
import { resized } from "./width.ts";
import { borrowWorkspace, type Workspace } from "./workspace.ts";

/** What one training step does. `weightDecay` (L2, default 0) is added to the gradient as weightDecay · w. */
export interface StepOptions {
  readonly learningRate: number;
  /** 0 ≤ momentum < 1. */
  readonly momentum: number;
  readonly batchSize: number;
  readonly weightDecay?: number;
  /** Default `sgd`. */
  readonly optimiser?: Optimiser;
  /** The model is first brought to this width; see `width.ts`. Default: its own. */
  readonly hiddenUnits?: number;
}

/** A number of steps from a place in the dataset. */
export interface TrainOptions extends StepOptions {
  readonly steps: number;
  readonly cursor: BatchCursor;
}

/**
 * What training gives back: a model in the precision of the one that was given. `lossMean` is the mean over the steps, each
 * before its update. `step` counts from 0.
 */
export type Training<M extends Model | PackedModel = Model> = Outcome & {
  readonly model: M;
  readonly cursor: BatchCursor;
};

/** The outcome of a number of training steps. */
export type Outcome =
  | { readonly diverged: false; readonly lossMean: number; readonly flops: number }
  | { readonly diverged: true; readonly step: number; readonly flops: number };

/**
 * Trains for `steps` steps on batches drawn from the cursor. The model and the dataset are not written. The stream is drawn
 * from only when a pass over the dataset ends.
 */
export function trainSteps<M extends Model | PackedModel>(
  model: M,
  dataset: Dataset,
  options: TrainOptions,
  source: UniformSource,
): Training<M> {
  assert(options.cursor.order.length === dataset.rows, "the cursor belongs to a dataset of this size");
  const drawn = drawRows(options.cursor, options.steps * options.batchSize, source);
  return Object.assign(trainOnRows(model, dataset, drawn.rows, options), { cursor: drawn.cursor });
}

/** Trains on the given rows, `batchSize` at a time; their number is a multiple of it. */
export function trainOnRows<M extends Model | PackedModel>(
  model: M,
  dataset: Dataset,
  rows: Uint32Array,
  options: StepOptions,
): Outcome & { readonly model: M } {
  const { work, outcome, adamSteps } = trainCopy(model, dataset, rows, options);
  return Object.assign(outcome, { model: outcome.diverged ? model : modelLike(model, work, adamSteps) });
}

/** A workspace whose model has been trained. After a divergence that model is of no use. */
interface Trained {
  readonly work: Workspace;
  readonly outcome: Outcome;
  /** Total number of Adam steps taken with this model; 0 under SGD. */
  readonly adamSteps: number;
}

/** Trains a copy of the model, at the width and with the optimiser of the options, and leaves it in the workspace. */
export function trainCopy(
  given: Model | PackedModel,
  dataset: Dataset,
  rows: Uint32Array,
  options: StepOptions,
): Trained {
  checkFit(given, dataset);
  checkOptions(options);
  const { batchSize, momentum, learningRate, weightDecay = 0, optimiser } = options;
  const steps = rows.length / batchSize;
  assert(Number.isInteger(steps) && steps >= 1, "rows to train on make at least one step of whole batches");
  const { model, flops } = resized(given, options.hiddenUnits ?? given.shape.hidden, dataset);
  const work = borrowWorkspace(model, dataset, batchSize);
  const isAdam = optimiser === "adam";
  // One optimiser's momentum means nothing to the other.
  if (isAdam !== (model.adam !== undefined)) work.velocity.fill(0);
  if (isAdam && model.adam !== undefined) work.squares.set(model.adam.squares);
  else if (isAdam) work.squares.fill(0);
  let adamSteps = isAdam ? (model.adam?.steps ?? 0) : 0;
  const flopsAfter = (taken: number): number => flops + taken * flopsOfStep(work.shape, batchSize, optimiser);
  let lossSum = 0;
  for (let step = 0; step < steps; step++) {
    const batch = rows.subarray(step * batchSize, (step + 1) * batchSize);
    const loss = work.sumGradient(dataset, batch);
    const isBounded = isAdam
      ? work.applyAdam(adamStepOf(options, ++adamSteps))
      : work.applyGradient(momentum, learningRate / batchSize, learningRate * weightDecay);
    lossSum += loss;
    if (!Number.isFinite(loss) || !isBounded)
      return { work, adamSteps, outcome: { diverged: true, step, flops: flopsAfter(step + 1) } };
  }
  return {
    work,
    adamSteps,
    outcome: { diverged: false, lossMean: lossSum / steps, flops: flopsAfter(steps) },
  };
}

/** A copy of the model in the workspace, in the precision of `model`. */
function modelLike<M extends Model | PackedModel>(model: M, work: Workspace, adamSteps: number): M {
  const isPacked = model.weights instanceof Float32Array;
  const copy = (field: Float64Array) => (isPacked ? new Float32Array(field) : field.slice());
  const { shape } = model;
  return {
    shape: shape.hidden === work.shape.hidden ? shape : { ...shape, hidden: work.shape.hidden },
    weights: copy(work.weights),
    velocity: copy(work.velocity),
    ...(adamSteps > 0 && { adam: { squares: copy(work.squares), steps: adamSteps } }),
  } as M;
}

/** A model can be used on a dataset when inputs and classes agree. */
export function checkFit({ shape }: Pick<Model, "shape">, dataset: Dataset): void {
  assert(shape.inputs === dataset.featureCount, "the model has one input per feature");
  assert(shape.outputs === dataset.classCount, "the model has one output per class");
}

function checkOptions(options: StepOptions): void {
  assert(
    Number.isFinite(options.learningRate) && options.learningRate >= 0,
    "learning rate is finite, 0 or more",
  );
  assert(options.momentum >= 0 && options.momentum < 1, "momentum lies in [0, 1)");
  assert(
    Number.isInteger(options.batchSize) && options.batchSize >= 1,
    "batch size is an integer, 1 or more",
  );
  const { hiddenUnits = 1 } = options;
  assert(Number.isInteger(hiddenUnits) && hiddenUnits >= 1, "the hidden layer has at least one unit");
  const decay = options.weightDecay ?? 0;
  assert(Number.isFinite(decay) && decay >= 0, "weight decay is finite, 0 or more");
}
