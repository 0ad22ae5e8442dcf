/**
 * The backward pass for one row: its gradients for the output layer and hidden biases, and the deltas from which the first
 * layer's gradient is computed after the batch.
 */

import { activeCount } from "./forward";
import {
  active,
  capacity,
  DOUBLE,
  delta,
  doubles,
  filled,
  gradient,
  hiddenBias,
  INTEGER,
  inputs,
  lit,
  output,
  outputBias,
  outputs,
  outputWeights,
  pairs,
  rowOf,
  units,
  value,
  weights,
} from "./places";
import { sumColumns } from "./sum";

/** Call before the first row of a batch. The rest of the gradient and the deltas are overwritten, so need no clearing. */
export function beginBatch(length: i32): void {
  const biases = hiddenBias - weights;
  memory.fill(filled, 0, (<usize>inputs) << INTEGER);
  memory.fill(gradient + biases, 0, pairs(length) - biases);
}

/** Call after `forward` and `softmaxLoss` of the same row. `at` is its index in the batch. */
export function backward(label: i32, at: i32): void {
  const own = output + doubles(label);
  store<f64>(own, load<f64>(own) - 1);
  // The biases are the weights of a unit that is always 1.
  throughUnit(gradient + (outputBias - weights), outputBias, 1);
  const run = doubles(outputs);
  const deltas = delta + doubles(at * units);
  memory.fill(deltas, 0, doubles(units));
  for (let n: usize = 0; n < <usize>activeCount; n++) {
    const unit = <usize>load<i32>(active + (n << INTEGER));
    const skip = outputWeights - weights + unit * run;
    const back = inline.always(throughUnit(gradient + skip, weights + skip, load<f64>(lit + (n << DOUBLE))));
    store<f64>(deltas + (unit << DOUBLE), back);
    const bias = gradient + (hiddenBias - weights) + (unit << DOUBLE);
    store<f64>(bias, load<f64>(bias) + back);
  }
}

/** Adds activation · errors[k] to sums[k] for every output, and returns Σ errors[k] · outgoing[k]. */
function throughUnit(sums: usize, outgoing: usize, activation: f64): f64 {
  const x = f64x2.splat(activation);
  const errors = output;
  const run = doubles(outputs);
  let back: f64 = 0;
  let k: usize = 0;
  for (; k + 16 <= run; k += 16) {
    const pair = v128.load(errors + k);
    const products = f64x2.mul(pair, v128.load(outgoing + k));
    v128.store(sums + k, f64x2.add(v128.load(sums + k), f64x2.mul(x, pair)));
    back = back + f64x2.extract_lane(products, 0) + f64x2.extract_lane(products, 1);
  }
  if (k === run) return back;
  store<f64>(sums + k, load<f64>(sums + k) + activation * load<f64>(errors + k));
  return back + load<f64>(errors + k) * load<f64>(outgoing + k);
}

/** Indexes the inputs of batch row `at` by column. Rows must come in ascending order. */
export function fileInputs(values: usize, columns: usize, count: i32, at: i32): void {
  for (let n: usize = 0; n < <usize>count; n++) {
    const input = load<i32>(columns + (n << INTEGER));
    const counter = filled + ((<usize>input) << INTEGER);
    const known = load<i32>(counter);
    const place = <usize>(input * capacity + known);
    store<i32>(rowOf + (place << INTEGER), at);
    store<f64>(value + (place << DOUBLE), load<f64>(values + (n << DOUBLE)));
    store<i32>(counter, known + 1);
  }
}

/** The gradient of the first layer: for each weight Σ input · delta over the rows of the batch. */
export function sumInputGradient(): void {
  for (let input: i32 = 0; input < inputs; input++) {
    const first = <usize>(input * capacity);
    const count = load<i32>(filled + ((<usize>input) << INTEGER));
    const to = gradient + doubles(input * units);
    sumColumns(to, 0, value + (first << DOUBLE), rowOf + (first << INTEGER), count, delta, units);
  }
}
