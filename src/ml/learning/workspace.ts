/**
 * A workspace: a double-precision model and the arithmetic on it, borrowed for one training, evaluation or comparison call and
 * never part of a state.
 *
 * One instance is reused while the shape stays, because allocating its arrays took a tenth of a task's time. Nothing leaks between tasks:
 * `borrowWorkspace` overwrites the model, everything else is written before it is read, and tasks are never interrupted.
 *
 * `PlainWorkspace` is the reference. A host may swap in a faster one at any time, even mid-run, since all are bit-identical.
 */

import { assert } from "#beam/base/index.ts";
import type { AdamStep } from "./adam.ts";
import type { Dataset } from "./dataset.ts";
import { isSameShape, type Model, type ModelShape, type PackedModel } from "./model.ts";
import { backward, forward, huberLoss, predictedClass, softmaxLoss } from "./network.ts";
import { PlainWorkspace } from "./plain-workspace.ts";
import type { SparseRows } from "./sparse-rows.ts";

export interface Workspace {
  readonly shape: ModelShape;
  /** The maximum number of rows in a batch. */
  readonly capacity: number;
  /** The loaded model's weights and momentum. Training updates both in place. */
  readonly weights: Float64Array;
  readonly velocity: Float64Array;
  /** Adam's second moments. Only training with Adam fills and reads them. */
  readonly squares: Float64Array;
  /** Sums the gradients of these rows for the next update; returns their mean loss in nats. */
  sumGradient(dataset: Dataset, batch: Uint32Array): number;
  /** v ← momentum · v − rate · ∇ − decay · w, then w ← w + v. Returns whether every weight still has magnitude ≤ WEIGHT_MAX. */
  applyGradient(momentum: number, rate: number, decay: number): boolean;
  /** The same for a step of Adam, whose first moments are in `velocity`. */
  applyAdam(step: AdamStep): boolean;
  /** The cross-entropy of one row under the model, in nats. */
  lossOf(dataset: Dataset, row: number): number;
  /** The prediction for the row last evaluated: its class (the first one on a tie) or its value. */
  readonly predicted: number;
}

export type CreateWorkspace = (shape: ModelShape, capacity: number) => Workspace;

const createPlain: CreateWorkspace = (shape, capacity) => new PlainWorkspace(shape, capacity);

let create = createPlain;
let kept: Workspace | undefined;

/** Sets the workspace implementation for all later tasks. The default is `PlainWorkspace`. */
export function computeIn(kind: CreateWorkspace = createPlain): void {
  create = kind;
  kept = undefined;
}

/** The workspace with this model in it, for batches of up to `batchSize` rows of this dataset. */
export function borrowWorkspace(model: Model | PackedModel, dataset: Dataset, batchSize = 0): Workspace {
  const { shape } = model;
  const isTable = dataset.target !== undefined;
  const isFit = kept !== undefined && isSameShape(kept.shape, shape) && kept.capacity >= batchSize;
  const reused = isFit && kept instanceof TableWorkspace === isTable ? kept : undefined;
  const work = reused ?? (isTable ? new TableWorkspace(shape) : create(shape, batchSize));
  kept = work;
  loadModel(work, model);
  return work;
}

/** Writes this model over the one in the workspace, widened exactly. */
function loadModel({ weights, velocity }: Workspace, model: Model | PackedModel): void {
  const { length } = weights;
  assert(
    model.weights.length === length && model.velocity.length === length,
    "a model has its shape's length",
  );
  weights.set(model.weights);
  velocity.set(model.velocity);
}

/**
 * The workspace for users' tables, with a regression head beside the softmax. It reads each row from the dataset as it
 * comes: the sparse and SIMD copies that pay for the digits would multiply the memory of a large table.
 */
class TableWorkspace extends PlainWorkspace {
  /** Holds the row at hand as row 0. */
  readonly #row: SparseRows;

  constructor(shape: ModelShape) {
    super(shape, Number.POSITIVE_INFINITY);
    const { inputs } = shape;
    this.#row = { start: new Int32Array(2), input: new Int32Array(inputs), value: new Float64Array(inputs) };
  }

  override sumGradient(dataset: Dataset, batch: Uint32Array): number {
    let lossSum = 0;
    this.scratch.gradient.fill(0);
    for (const row of batch) {
      lossSum += this.lossOf(dataset, row);
      backward(this.scratch, this.#row, 0);
    }
    return lossSum / batch.length;
  }

  /** Leaves the loss's derivative in the outputs. */
  override lossOf({ features, featureCount, labels, targets }: Dataset, row: number): number {
    const { start, input, value } = this.#row;
    let end = 0;
    for (let i = 0; i < featureCount; i++) {
      const x = features[row * featureCount + i] as number;
      if (x === 0) continue;
      input[end] = i;
      value[end++] = x;
    }
    start[1] = end;
    forward(this.scratch, this.#row, 0);
    const { output } = this.scratch;
    this.predicted = targets === undefined ? predictedClass(output) : (output[0] as number);
    return targets === undefined
      ? softmaxLoss(output, labels[row] as number)
      : huberLoss(output, targets[row] as number);
  }
}
