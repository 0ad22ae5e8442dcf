/** The design matrix of the linear baseline: standardised numbers and one-hot categories, one entry for each cell. */

import type { Frame } from "../learning/index.ts";
import type { LinearTerm } from "./linear-model.ts";

/** Bounds the solver's memory. Beyond it, the rarest categories get no weights. */
const WEIGHTS_MAX = 200_000;
/** A new value may lie this share of the training range outside it, so that one outlier cannot ruin a score. */
const EXTRAPOLATION = 0.5;

export interface Design {
  readonly rows: number;
  /** Entries in a row: one for each column, and a last for the intercept. */
  readonly stride: number;
  /** The number of inputs. The intercept is the last. */
  readonly width: number;
  readonly inputs: Int32Array;
  readonly values: Float32Array;
  /** The model's terms, given each input's weights. */
  readonly termsOf: (weightsOf: (input: number) => number[]) => LinearTerm[];
}

interface Encoder {
  readonly width: number;
  /** Counted from the column's first input. */
  readonly inputOf: (value: number) => number;
  readonly entryOf: (value: number) => number;
  readonly termOf: (weightsOf: (input: number) => number[]) => LinearTerm;
}

export function designOf({ columns }: Frame, rows: Uint32Array, outputs: number): Design {
  const stride = columns.length + 1;
  const [inputs, values] = [new Int32Array(rows.length * stride), new Float32Array(rows.length * stride)];
  const categorical = columns.filter(({ kind }) => kind === "category").length;
  const levelsMax = Math.max(2, Math.floor(WEIGHTS_MAX / outputs / Math.max(1, categorical)));
  const cells = new Float32Array(rows.length);
  let width = 0;
  const placed = columns.map((column, c) => {
    for (let i = 0; i < rows.length; i++) cells[i] = column.values[rows[i] as number] as number;
    const encoder =
      column.kind === "number"
        ? standardise(cells)
        : oneHot(cells, column.categories?.length ?? 0, levelsMax);
    const first = width;
    for (let i = 0; i < rows.length; i++) {
      inputs[i * stride + c] = first + encoder.inputOf(cells[i] as number);
      values[i * stride + c] = encoder.entryOf(cells[i] as number);
    }
    width += encoder.width;
    return { first, termOf: encoder.termOf };
  });
  for (let at = stride - 1; at < values.length; at += stride) {
    inputs[at] = width;
    values[at] = 1;
  }
  const termsOf: Design["termsOf"] = (weightsOf) =>
    placed.map(({ first, termOf }) => termOf((input) => weightsOf(first + input)));
  return { rows: rows.length, stride, width: width + 1, inputs, values, termsOf };
}

/** Missing values become the mean before the deviation is taken, as in scikit-learn's usual pipeline. */
function standardise(cells: Float32Array): Encoder {
  let [count, mean, squares] = [0, 0, 0];
  let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let i = 0; i < cells.length; i++) {
    const value = cells[i] as number;
    if (!Number.isFinite(value)) continue;
    const before = value - mean;
    mean += before / ++count;
    squares += before * (value - mean);
    least = Math.min(least, value);
    most = Math.max(most, value);
  }
  const deviation = Math.sqrt(squares / cells.length) || 1;
  const margin = EXTRAPOLATION * (most - least);
  const [low, high] = count === 0 ? [0, 0] : [least - margin, most + margin];
  return {
    width: 1,
    inputOf: () => 0,
    entryOf: (value) => (Number.isFinite(value) ? (value - mean) / deviation : 0),
    termOf: (weightsOf) => ({
      kind: "number",
      mean,
      low,
      high,
      weights: weightsOf(0).map((weight) => weight / deviation),
    }),
  };
}

/** A missing value is one more level, after the categories. */
function oneHot(cells: Float32Array, categories: number, levelsMax: number): Encoder {
  const levelOf = (value: number): number => (Number.isNaN(value) ? categories : value);
  const counts = new Uint32Array(categories + 1);
  for (const value of cells) counts[levelOf(value)] = (counts[levelOf(value)] as number) + 1;
  const frequent = [...counts.keys()]
    .filter((level) => counts[level] !== 0)
    .sort((a, b) => (counts[b] as number) - (counts[a] as number))
    .slice(0, levelsMax);
  const inputs = new Int32Array(categories + 1).fill(-1);
  for (const [input, level] of frequent.entries()) inputs[level] = input;
  return {
    width: frequent.length,
    inputOf: (value) => Math.max(0, inputs[levelOf(value)] as number),
    entryOf: (value) => (inputs[levelOf(value)] === -1 ? 0 : 1),
    termOf(weightsOf) {
      const lists = Array.from(inputs, (input) => (input === -1 ? [] : weightsOf(input)));
      return { kind: "category", weights: lists.slice(0, categories), missing: lists[categories] ?? [] };
    },
  };
}

/** Writes the row times each output's weights. Four outputs at a time share the reads of the row. */
export function multiplyRow(design: Design, row: number, weights: Float64Array, sums: Float64Array): void {
  const { stride, width, inputs, values } = design;
  const from = row * stride;
  let k = 0;
  for (; k + 4 <= sums.length; k += 4) {
    let a = 0;
    let b = 0;
    let c = 0;
    let d = 0;
    for (let at = from; at < from + stride; at++) {
      const value = values[at] as number;
      const i = k * width + (inputs[at] as number);
      a += value * (weights[i] as number);
      b += value * (weights[i + width] as number);
      c += value * (weights[i + 2 * width] as number);
      d += value * (weights[i + 3 * width] as number);
    }
    sums[k] = a;
    sums[k + 1] = b;
    sums[k + 2] = c;
    sums[k + 3] = d;
  }
  for (; k < sums.length; k++) {
    let sum = 0;
    for (let at = from; at < from + stride; at++)
      sum += (values[at] as number) * (weights[k * width + (inputs[at] as number)] as number);
    sums[k] = sum;
  }
}

/** Adds the row times each output's slope to that output's part of the gradient. */
export function addRow(design: Design, row: number, slopes: Float64Array, gradient: Float64Array): void {
  const { stride, width, inputs, values } = design;
  for (let at = row * stride, end = at + stride; at < end; at++) {
    const value = values[at] as number;
    for (let k = 0, i = inputs[at] as number; k < slopes.length; k++, i += width)
      gradient[i] = (gradient[i] as number) + value * (slopes[k] as number);
  }
}
