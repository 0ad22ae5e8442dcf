/** Accuracy or R² of a stream of predictions, in constant memory. */

import type { Metric } from "../../../platform/mabeam/learning/index.ts";

export interface Score {
  readonly metric: Metric;
  readonly value: number;
  readonly rows: number;
}

export class RunningScore {
  readonly #metric: Metric;
  #rows = 0;
  #correct = 0;
  #unseen = 0;
  #squaredError = 0;
  #mean = 0;
  /** Around the mean, by Welford's method, which a large offset does not spoil. */
  #squares = 0;

  constructor(metric: Metric) {
    this.#metric = metric;
  }

  /** Takes values, or indices of classes, of which −1 is one that training never saw. A row whose `actual` is NaN does not count. */
  add(actual: number, predicted: number): void {
    if (Number.isNaN(actual)) return;
    this.#rows++;
    if (this.#metric === "accuracy") {
      this.#correct += Number(actual === predicted);
      this.#unseen += Number(actual < 0);
      return;
    }
    const step = actual - this.#mean;
    this.#mean += step / this.#rows;
    this.#squares += step * (actual - this.#mean);
    this.#squaredError += (actual - predicted) * (actual - predicted);
  }

  /** Undefined without a target, and for R² if the target does not vary. */
  result(): Score | undefined {
    const [metric, rows] = [this.#metric, this.#rows];
    const value = metric === "accuracy" ? this.#correct / rows : 1 - this.#squaredError / this.#squares;
    return Number.isFinite(value) ? { metric, value, rows } : undefined;
  }

  notes(target: string): readonly string[] {
    const rows = this.#unseen === 1 ? "1 row has" : `${this.#unseen} rows have`;
    return this.#unseen === 0
      ? []
      : [`${rows} a class of ${target} that training never saw, which counts as wrong.`];
  }
}
