/**
 * The network's arithmetic in two-lane SIMD, bit-identical to `src/ml/learning/network.ts`.
 *
 * Written in AssemblyScript and compiled by the build. The host writes the model, the datasets and the rows of a batch into the
 * memory, and calls these functions. Only the memory keeps state between calls.
 *
 * A dataset is a pointer to four pointers: the row offsets (with the end of the last row), the indexes of the non-zero inputs,
 * their values, and the labels.
 */

import { backward, beginBatch, fileInputs, sumInputGradient } from "./backward";
import { forward } from "./forward";
import { softmaxLoss } from "./loss";
import { batch, DOUBLE, gradient, INTEGER, length, squares, velocity, weights } from "./places";

export { addRows, drainCells, placeBins, placeHistogram } from "./histogram";
export { prediction } from "./loss";
export { batch, length, reserve, squares, velocity, weights } from "./places";

/** The cross-entropy of one row under the model, in nats. */
export function lossOf(dataset: usize, row: i32): f64 {
  const from = startOf(dataset, row);
  forward(valuesOf(dataset, from), inputsOf(dataset, from), startOf(dataset, row + 1) - from);
  return softmaxLoss(labelOf(dataset, row));
}

/** Sums the gradients of the first `count` rows of the batch, and returns their mean loss. */
export function sumGradient(dataset: usize, count: i32): f64 {
  beginBatch(length);
  let sum: f64 = 0;
  for (let at: i32 = 0; at < count; at++) {
    const row = load<i32>(batch + ((<usize>at) << INTEGER));
    const from = startOf(dataset, row);
    sum += lossOf(dataset, row);
    backward(labelOf(dataset, row), at);
    fileInputs(valuesOf(dataset, from), inputsOf(dataset, from), startOf(dataset, row + 1) - from, at);
  }
  sumInputGradient();
  return sum / <f64>count;
}

/** v ← momentum · v − rate · ∇ − decay · w, w ← w + v; whether every weight is still a number of magnitude ≤ `max`. */
export function applyGradient(momentum: f64, rate: f64, decay: f64, max: f64): bool {
  // A model of odd length has a padding lane, which must not grow.
  if ((length & 1) === 1) {
    store<f64>(velocity - 8, 0);
    store<f64>(gradient - 8, 0);
  }
  const momenta = f64x2.splat(momentum);
  const rates = f64x2.splat(rate);
  const decays = f64x2.splat(decay);
  const maxima = f64x2.splat(max);
  const apart = velocity - weights;
  let bounded = i64x2.splat(-1);
  for (let at = weights, end = velocity; at < end; at += 16) {
    const w = v128.load(at);
    const kept = f64x2.mul(momenta, v128.load(at + apart));
    const v = f64x2.sub(f64x2.sub(kept, f64x2.mul(rates, v128.load(at + 2 * apart))), f64x2.mul(decays, w));
    const next = f64x2.add(w, v);
    v128.store(at + apart, v);
    v128.store(at, next);
    bounded = v128.and(bounded, f64x2.le(f64x2.abs(next), maxima));
  }
  return i64x2.all_true(bounded);
}

/** One step of Adam, as `learning/adam.ts` describes it; whether every weight and second moment is still within its bound. */
// biome-ignore lint/complexity/useMaxParams: only numbers cross into WebAssembly
export function applyAdam(
  gradientScale: f64,
  beta1: f64,
  beta2: f64,
  rate: f64,
  epsilon: f64,
  decay: f64,
  max: f64,
  squareMax: f64,
): bool {
  if ((length & 1) === 1) {
    store<f64>(velocity - 8, 0);
    store<f64>(gradient - 8, 0);
    store<f64>(squares + (squares - gradient) - 8, 0);
    store<f64>(squares - 8, 0);
  }
  const apart = velocity - weights;
  let bounded = i64x2.splat(-1);
  for (let at = weights, end = velocity; at < end; at += 16) {
    const w = v128.load(at);
    const g = times(gradientScale, v128.load(at + 2 * apart));
    const m = f64x2.add(times(beta1, v128.load(at + apart)), times(1 - beta1, g));
    const s = f64x2.add(times(beta2, v128.load(at + 3 * apart)), times(1 - beta2, f64x2.mul(g, g)));
    const step = f64x2.div(times(rate, m), f64x2.add(f64x2.sqrt(s), f64x2.splat(epsilon)));
    const next = f64x2.sub(f64x2.sub(w, step), times(decay, w));
    v128.store(at + apart, m);
    v128.store(at + 3 * apart, s);
    v128.store(at, next);
    const isWeight = f64x2.le(f64x2.abs(next), f64x2.splat(max));
    bounded = v128.and(bounded, v128.and(isWeight, f64x2.le(s, f64x2.splat(squareMax))));
  }
  return i64x2.all_true(bounded);
}

function times(factor: f64, pair: v128): v128 {
  return f64x2.mul(f64x2.splat(factor), pair);
}

function startOf(dataset: usize, row: i32): i32 {
  return load<i32>(<usize>load<i32>(dataset) + ((<usize>row) << INTEGER));
}

function inputsOf(dataset: usize, from: i32): usize {
  return <usize>load<i32>(dataset, 4) + ((<usize>from) << INTEGER);
}

function valuesOf(dataset: usize, from: i32): usize {
  return <usize>load<i32>(dataset, 8) + ((<usize>from) << DOUBLE);
}

function labelOf(dataset: usize, row: i32): i32 {
  return load<u8>(<usize>load<i32>(dataset, 12) + <usize>row);
}
