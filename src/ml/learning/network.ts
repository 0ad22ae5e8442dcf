/**
 * The reference forward and backward pass, in place on a `Scratch`.
 *
 * Zero inputs and hidden units are skipped: about half of the pixels and ReLUs are zero.
 *
 * Invariant: every sum starts with the same term and runs over inputs, hidden units or batch rows in ascending order. Any
 * implementation that keeps this order is bit-identical.
 */

import { exp, ln } from "#beam/numeric/index.ts";
import type { Scratch } from "./scratch.ts";
import type { SparseRows } from "./sparse-rows.ts";

/** Computes hidden units and outputs (before softmax) of one row. */
export function forward(work: Scratch, rows: SparseRows, row: number): void {
  const { weights, hidden, output, layout } = work;
  const units = hidden.length;
  const end = rows.start[row + 1] as number;
  for (let j = 0; j < units; j++) hidden[j] = weights[layout.hiddenBias + j] as number;
  for (let n = rows.start[row] as number; n < end; n++)
    addScaled(hidden, 0, rows.value[n] as number, weights, (rows.input[n] as number) * units, units);
  const outputs = output.length;
  for (let k = 0; k < outputs; k++) output[k] = weights[layout.outputBias + k] as number;
  for (let j = 0; j < units; j++) {
    const h = hidden[j] as number;
    if (h <= 0) hidden[j] = 0;
    else addScaled(output, 0, h, weights, layout.output + j * outputs, outputs);
  }
}

/** sums[to + i] += factor · terms[from + i], for i below `count`. */
// biome-ignore lint/complexity/useMaxParams: the hottest loop of all
function addScaled(
  sums: Float64Array,
  to: number,
  factor: number,
  terms: Float64Array,
  from: number,
  count: number,
): void {
  for (let i = 0; i < count; i++)
    sums[to + i] = (sums[to + i] as number) + factor * (terms[from + i] as number);
}

/**
 * Returns the cross-entropy of the right class (in nats), and replaces the outputs by its derivative: the probability,
 * minus 1 for the right class.
 */
export function softmaxLoss(output: Float64Array, label: number): number {
  let max = output[0] as number;
  for (let k = 1; k < output.length; k++) max = Math.max(max, output[k] as number);
  const ofLabel = (output[label] as number) - max;
  let sum = 0;
  for (let k = 0; k < output.length; k++) {
    const e = exp((output[k] as number) - max);
    output[k] = e;
    sum += e;
  }
  for (let k = 0; k < output.length; k++) output[k] = (output[k] as number) / sum;
  output[label] = (output[label] as number) - 1;
  return ln(sum) - ofLabel;
}

/** In standard deviations of the target. Beyond it the loss is linear, so an outlier cannot make training diverge. */
const HUBER_DELTA = 2;

/** Returns the Huber loss of the single output, and replaces the output by its derivative. */
export function huberLoss(output: Float64Array, target: number): number {
  const error = (output[0] as number) - target;
  const slope = Math.max(-HUBER_DELTA, Math.min(HUBER_DELTA, error));
  output[0] = slope;
  return slope * (error - slope / 2);
}

/** Position of the largest output; the first one on a tie. */
export function predictedClass(output: Float64Array): number {
  let best = 0;
  for (let k = 1; k < output.length; k++) if ((output[k] as number) > (output[best] as number)) best = k;
  return best;
}

/** Adds one row's part to the gradients, after `forward` and a loss function of the same row. */
export function backward(work: Scratch, rows: SparseRows, row: number): void {
  const { weights, hidden, delta, output, gradient, layout } = work;
  const outputs = output.length;
  const units = hidden.length;
  addScaled(gradient, layout.outputBias, 1, output, 0, outputs);
  for (let j = 0; j < units; j++) {
    const from = layout.output + j * outputs;
    let back = 0;
    if (hidden[j] !== 0) {
      addScaled(gradient, from, hidden[j] as number, output, 0, outputs);
      for (let k = 0; k < outputs; k++) back += (output[k] as number) * (weights[from + k] as number);
    }
    delta[j] = back;
  }
  addScaled(gradient, layout.hiddenBias, 1, delta, 0, units);
  const end = rows.start[row + 1] as number;
  for (let n = rows.start[row] as number; n < end; n++)
    addScaled(gradient, (rows.input[n] as number) * units, rows.value[n] as number, delta, 0, units);
}
