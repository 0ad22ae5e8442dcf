/** The reference workspace: the network's arithmetic in plain TypeScript. */

import { ADAM_BETA_2, type AdamStep, SQUARE_MAX } from "./adam.ts";
import type { Dataset } from "./dataset.ts";
import { type ModelShape, WEIGHT_MAX } from "./model.ts";
import { backward, forward, predictedClass, softmaxLoss } from "./network.ts";
import { createScratch, type Scratch } from "./scratch.ts";
import { sparseRowsOf } from "./sparse-rows.ts";
import type { Workspace } from "./workspace.ts";

export class PlainWorkspace implements Workspace {
  readonly shape: ModelShape;
  readonly capacity: number;
  readonly weights: Float64Array;
  readonly velocity: Float64Array;
  readonly squares: Float64Array;
  predicted = 0;
  protected readonly scratch: Scratch;

  constructor(shape: ModelShape, capacity: number) {
    this.shape = shape;
    this.capacity = capacity;
    this.scratch = createScratch(shape);
    this.weights = this.scratch.weights;
    this.velocity = this.scratch.velocity;
    this.squares = this.scratch.squares;
  }

  sumGradient(dataset: Dataset, batch: Uint32Array): number {
    const scratch = this.scratch;
    const rows = sparseRowsOf(dataset);
    let lossSum = 0;
    scratch.gradient.fill(0);
    for (const row of batch) {
      const label = dataset.labels[row] as number;
      forward(scratch, rows, row);
      lossSum += softmaxLoss(scratch.output, label);
      backward(scratch, rows, row);
    }
    return lossSum / batch.length;
  }

  applyGradient(momentum: number, rate: number, decay: number): boolean {
    const { weights, velocity, gradient } = this.scratch;
    let isBounded = true;
    for (let i = 0; i < weights.length; i++) {
      const w = weights[i] as number;
      const v = momentum * (velocity[i] as number) - rate * (gradient[i] as number) - decay * w;
      const next = w + v;
      velocity[i] = v;
      weights[i] = next;
      if (!(Math.abs(next) <= WEIGHT_MAX)) isBounded = false;
    }
    return isBounded;
  }

  applyAdam({ gradientScale, beta1, rate, epsilon, decay }: AdamStep): boolean {
    const { weights, velocity, squares, gradient } = this.scratch;
    let isBounded = true;
    for (let i = 0; i < weights.length; i++) {
      const w = weights[i] as number;
      const g = gradientScale * (gradient[i] as number);
      const m = beta1 * (velocity[i] as number) + (1 - beta1) * g;
      const s = ADAM_BETA_2 * (squares[i] as number) + (1 - ADAM_BETA_2) * (g * g);
      const next = w - (rate * m) / (Math.sqrt(s) + epsilon) - decay * w;
      velocity[i] = m;
      squares[i] = s;
      weights[i] = next;
      if (!(Math.abs(next) <= WEIGHT_MAX && s <= SQUARE_MAX)) isBounded = false;
    }
    return isBounded;
  }

  lossOf(dataset: Dataset, row: number): number {
    const { output } = this.scratch;
    forward(this.scratch, sparseRowsOf(dataset), row);
    this.predicted = predictedClass(output);
    return softmaxLoss(output, dataset.labels[row] as number);
  }
}
