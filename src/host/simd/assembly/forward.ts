/** Forwards: hidden units and outputs (before softmax) of one row, of which only inputs that are not zero are listed. */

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

/** How many hidden units are on after the newest row. */
export let activeCount: i32 = 0;

/** `values` and `inputs` of the row, `count` of each. */
export function forward(values: usize, inputs: usize, count: i32): void {
  sumColumns(hidden, hiddenBias, values, inputs, count, weights, units);
  activeCount = 0;
  // Written for every unit, counted only when it is on: quicker than a branch that nobody can foresee.
  for (let unit: i32 = 0; unit < units; unit++) {
    const h = load<f64>(hidden + ((<usize>unit) << DOUBLE));
    store<f64>(lit + ((<usize>activeCount) << DOUBLE), h);
    store<i32>(active + ((<usize>activeCount) << INTEGER), unit);
    activeCount += i32(!(h <= 0));
  }
  sumColumns(output, outputBias, lit, active, activeCount, outputWeights, outputs);
}
