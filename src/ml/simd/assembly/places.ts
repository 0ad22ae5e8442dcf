/**
 * The memory layout of the WebAssembly module, as byte addresses. Arrays of doubles come first, for 8-byte alignment. The model
 * has the layout of `src/ml/learning/model.ts`.
 */

/** Bytes of a double and of an integer, as shifts. */
export const DOUBLE: usize = 3;
export const INTEGER: usize = 2;

export let inputs: i32 = 0;
export let units: i32 = 0;
export let outputs: i32 = 0;
/** Maximum number of rows in a batch. */
export let capacity: i32 = 0;
/** Weights and biases together. */
export let length: i32 = 0;

export let weights: usize = 0;
export let hiddenBias: usize = 0;
export let outputWeights: usize = 0;
export let outputBias: usize = 0;
export let velocity: usize = 0;
export let gradient: usize = 0;
export let squares: usize = 0;
/** For the current row: hidden units before the ReLU; outputs, which become probabilities and then errors. */
export let hidden: usize = 0;
export let output: usize = 0;
/** For each row of the batch, the derivative of its loss with respect to each hidden unit. */
export let delta: usize = 0;
/** The active hidden units in ascending order: their values and their indexes. */
export let lit: usize = 0;
export let active: usize = 0;
/**
 * The batch indexed by column. Input i is non-zero in `filled[i]` rows. Their indexes in the batch (`rowOf`) and the input's
 * values (`value`) start at i · capacity.
 */
export let filled: usize = 0;
export let rowOf: usize = 0;
export let value: usize = 0;
/** The rows of the batch, written by the host. */
export let batch: usize = 0;

/** Lays out a network and a batch, discarding the old ones. Returns the first free address, aligned for doubles. */
export function reserve(inputCount: i32, unitCount: i32, outputCount: i32, rows: i32): usize {
  inputs = inputCount;
  units = unitCount;
  outputs = outputCount;
  capacity = rows;
  length = inputs * units + units + units * outputs + outputs;
  weights = (__heap_base + 15) & ~15;
  hiddenBias = weights + doubles(inputs * units);
  outputWeights = hiddenBias + doubles(units);
  outputBias = outputWeights + doubles(units * outputs);
  velocity = weights + pairs(length);
  gradient = velocity + pairs(length);
  squares = gradient + pairs(length);
  hidden = squares + pairs(length);
  lit = hidden + doubles(units);
  output = lit + doubles(units);
  delta = output + pairs(outputs);
  value = delta + doubles(capacity * units);
  active = value + doubles(capacity * inputs);
  filled = active + integers(units);
  rowOf = filled + integers(inputs);
  batch = rowOf + integers(capacity * inputs);
  return (batch + integers(capacity) + 7) & ~7;
}

export function doubles(count: i32): usize {
  return (<usize>count) << DOUBLE;
}

/** Bytes for `count` doubles, rounded up to whole pairs. */
export function pairs(count: i32): usize {
  return doubles((count + 1) & ~1);
}

export function integers(count: i32): usize {
  return (<usize>count) << INTEGER;
}
