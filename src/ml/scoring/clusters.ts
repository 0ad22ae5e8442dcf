/** Rows of one group are right or wrong together, so they tell less than as many independent rows. */

import { sum } from "#beam/numeric/index.ts";
import type { Estimate, MetricName } from "./model-report.ts";
import { largestOf, type Predictions } from "./predictions.ts";

/**
 * How much wider an interval must be: the root of the design effect, which is the variance of the summed errors by group over
 * that by row. `groupOf` is by row of the frame, and `rows` are those of the predictions.
 */
export function clusterFactor(
  { actual, outputs, width }: Predictions,
  rows: Uint32Array,
  groupOf: Uint32Array | undefined,
): number {
  if (groupOf === undefined) return 1;
  const errors = actual.map((y, at) => {
    const residual = y - (outputs[at] as number);
    return width === 1 ? residual * residual : Number(largestOf(outputs, at * width, width) !== y);
  });
  const mean = sum(errors) / errors.length;
  const sums = new Map<number, number>();
  let byRow = 0;
  for (const [at, error] of errors.entries()) {
    const group = groupOf[rows[at] as number] as number;
    sums.set(group, (sums.get(group) ?? 0) + error - mean);
    byRow += (error - mean) * (error - mean);
  }
  const byGroup = [...sums.values()].reduce((total, sum) => total + sum * sum, 0);
  const effect = (byGroup * sums.size) / Math.max(1, sums.size - 1) / byRow;
  return effect > 1 ? Math.sqrt(effect) : 1;
}

/** It stays within the range of its metric. A difference of two scores has no name. */
export function widened(estimate: Estimate, factor: number, name?: MetricName): Estimate {
  if (factor === 1) return estimate;
  const { value, low, high } = estimate;
  const isLoss = name === "rmse" || name === "mae" || name === "logLoss";
  const lowest = name === undefined || name === "r2" ? Number.NEGATIVE_INFINITY : 0;
  const highest = name === undefined || isLoss ? Number.POSITIVE_INFINITY : 1;
  return {
    value,
    low: Math.max(lowest, value - factor * (value - low)),
    high: Math.min(highest, value + factor * (high - value)),
  };
}
