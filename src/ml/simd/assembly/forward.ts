/** The forward pass for one sparse row (only non-zero inputs are listed): hidden units, and outputs before softmax. */

import {
  active,
  DOUBLE,
  hidden,
  hiddenBias,
  INTEGER,
  lit,
  output,
  outputBias,
  outputs,
  outputWeights,
  units,
  weights,
} from "./places";
import { sumColumns } from "./sum";

/** Number of active hidden units for the latest row. */
export let activeCount: i32 = 0;

/** `values` and `inputs` of the row, `count` of each. */
export function forward(values: usize, inputs: usize, count: i32): void {
  sumColumns(hidden, hiddenBias, values, inputs, count, weights, units);
  let found: i32 = 0;
  // Written for every unit but counted only for active ones, which is faster than an unpredictable branch.
  for (let unit: i32 = 0; unit < units; unit++) {
    const h = load<f64>(hidden + ((<usize>unit) << DOUBLE));
    store<f64>(lit + ((<usize>found) << DOUBLE), h);
    store<i32>(active + ((<usize>found) << INTEGER), unit);
    found += i32(!(h <= 0));
  }
  activeCount = found;
  sumColumns(output, outputBias, lit, active, activeCount, outputWeights, outputs);
}
