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
  addTo(gradient + (outputBias - weights), output, 1);
  const run = doubles(outputs);
  const deltas = delta + doubles(at * units);
  memory.fill(deltas, 0, doubles(units));
  for (let n: usize = 0; n < <usize>activeCount; n++) {
    const unit = <usize>load<i32>(active + (n << INTEGER));
    const skip = outputWeights - weights + unit * run;
    addTo(gradient + skip, output, load<f64>(lit + (n << DOUBLE)));
    let back: f64 = 0;
    for (let k: usize = 0; k < run; k += 8) back += load<f64>(output + k) * load<f64>(weights + skip + k);
    store<f64>(deltas + (unit << DOUBLE), back);
    const bias = gradient + (hiddenBias - weights) + (unit << DOUBLE);
    store<f64>(bias, load<f64>(bias) + back);
  }
}

/** sums[k] += factor · errors[k] for every output. */
function addTo(sums: usize, errors: usize, factor: f64): void {
  const x = f64x2.splat(factor);
  const run = doubles(outputs);
  let k: usize = 0;
  for (; k + 16 <= run; k += 16)
    v128.store(sums + k, f64x2.add(v128.load(sums + k), f64x2.mul(x, v128.load(errors + k))));
  if (k < run) store<f64>(sums + k, load<f64>(sums + k) + factor * load<f64>(errors + k));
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
