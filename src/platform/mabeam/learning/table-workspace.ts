/**
 * The workspace for users' tables, with a regression head beside the softmax. It reads each row from the dataset as it
 * comes: the sparse and SIMD copies that pay for the digits would multiply the memory of a large table.
 */

import type { Dataset } from "./dataset.ts";
import type { ModelShape } from "./model.ts";
import { backward, forward, huberLoss, predictedClass, softmaxLoss } from "./network.ts";
import { PlainWorkspace } from "./plain-workspace.ts";
import type { SparseRows } from "./sparse-rows.ts";

export class TableWorkspace extends PlainWorkspace {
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
