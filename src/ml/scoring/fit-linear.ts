/** The linear baseline. It minimises what scikit-learn's `Ridge(alpha=1)` and `LogisticRegression(C=1)` minimise. */

import {
  choleskyFactor,
  deviationOf,
  exp,
  ln,
  momentsOf,
  solveLowerInPlace,
  solveUpperInPlace,
} from "#beam/numeric/index.ts";
import type { Frame } from "../learning/index.ts";
import { minimise, type Problem } from "./lbfgs.ts";
import type { LinearModel, LinearTerm } from "./linear-model.ts";
import { sampleOf, widthOf } from "./predictions.ts";

/** Work is counted in products of a cell and a weight. A pass over more rows than this allows uses a sample. */
const PASS_WORK_MAX = 15_000_000;
const FIT_WORK_MAX = 600_000_000;
const SAMPLE_ROWS = { min: 2_000, max: 200_000 };
const PASSES = { min: 10, max: 300 };
/** The work that the full preconditioner may take to build. */
const GRAM_WORK_MAX = 300_000_000;

export function fitLinear(frame: Frame, trainingRows: Uint32Array): LinearModel {
  const classes = widthOf(frame);
  const link = frame.target.kind === "regression" ? "identity" : classes === 2 ? "logistic" : "softmax";
  const outputs = link === "softmax" ? classes : 1;
  const rowWork = (frame.columns.length + 1) * outputs;
  const rowsMax = within(SAMPLE_ROWS, PASS_WORK_MAX / rowWork);
  const rows = trainingRows.length > rowsMax ? sampleOf(trainingRows, rowsMax).sort() : trainingRows;
  const design = designOf(frame, rows, outputs);
  const raw = Float64Array.from(rows, (row) => frame.y[row] as number);
  const moments = momentsOf(raw);
  const [mean, deviation] = link === "identity" ? [moments.mean, deviationOf(moments) || 1] : [0, 1];
  const y = raw.map((value) => (value - mean) / deviation);
  const problem: Problem = {
    evaluate: objectiveOf(design, y, outputs, LOSSES[link]),
    precondition: preconditionerOf(design, outputs, link === "identity" ? 1 : 0.5 / classes),
    evaluationsMax: within(PASSES, FIT_WORK_MAX / (rows.length * rowWork)),
  };
  const weights = minimise(problem, new Float64Array(design.width * outputs));
  // Adding 0 turns −0, which JSON cannot hold, into 0.
  const weightsOf = (input: number): number[] =>
    Array.from({ length: outputs }, (_, k) => deviation * (weights[k * design.width + input] as number) + 0);
  const intercepts = weightsOf(design.width - 1).map((intercept) => intercept + mean);
  return { link, intercepts, terms: design.termsOf(weightsOf), rows: rows.length };
}

function within({ min, max }: { readonly min: number; readonly max: number }, value: number): number {
  return Math.max(min, Math.min(max, Math.floor(value)));
}

/** Returns a row's loss, and replaces its sums by the loss's derivatives. */
type Loss = (sums: Float64Array, y: number) => number;

const LOSSES: Readonly<Record<LinearModel["link"], Loss>> = {
  identity(sums, y) {
    const error = (sums[0] as number) - y;
    sums[0] = error;
    return (error * error) / 2;
  },
  logistic(sums, y) {
    const logit = sums[0] as number;
    const small = exp(-Math.abs(logit));
    sums[0] = (logit > 0 ? 1 : small) / (1 + small) - y;
    return Math.max(logit, 0) - y * logit + ln(1 + small);
  },
  softmax(sums, y) {
    const own = sums[y] as number;
    let [largest, total] = [own, 0];
    for (let k = 0; k < sums.length; k++) if ((sums[k] as number) > largest) largest = sums[k] as number;
    for (let k = 0; k < sums.length; k++) {
      sums[k] = exp((sums[k] as number) - largest);
      total += sums[k] as number;
    }
    for (let k = 0; k < sums.length; k++) sums[k] = (sums[k] as number) / total - (k === y ? 1 : 0);
    return largest - own + ln(total);
  },
};

/** The sum of the losses, plus half of every squared weight but the intercepts. Weights are stored output by output. */
function objectiveOf(design: Design, y: Float64Array, outputs: number, loss: Loss): Problem["evaluate"] {
  const { rows, width } = design;
  const sums = new Float64Array(outputs);
  return (weights, gradient) => {
    let total = 0;
    for (let i = 0; i < weights.length; i++) {
      const penalised = i % width === width - 1 ? 0 : (weights[i] as number);
      gradient[i] = penalised;
      total += (penalised * penalised) / 2;
    }
    for (let row = 0; row < rows; row++) {
      multiplyRow(design, row, weights, sums);
      total += loss(sums, y[row] as number);
      addRow(design, row, sums, gradient);
    }
    return total;
  };
}

/**
 * The Hessian if every row's loss had the same `curvature`: exact for ridge, which then takes one step. Correlated
 * columns would otherwise cost hundreds of passes. Where the matrix is too dear, its diagonal serves.
 */
function preconditionerOf(design: Design, outputs: number, curvature: number): Problem["precondition"] {
  const { rows, stride, width, inputs, values } = design;
  const work = (rows * stride * stride) / 2 + width * width * (width / 6 + 100 * outputs);
  const factor = work <= GRAM_WORK_MAX ? choleskyFactor(hessianOf(design, curvature), width) : undefined;
  if (factor !== undefined)
    return (vector) => {
      for (let first = 0; first < vector.length; first += width) {
        solveLowerInPlace(factor, vector.subarray(first, first + width));
        solveUpperInPlace(factor, vector.subarray(first, first + width));
      }
    };
  const diagonal = new Float64Array(width).fill(1);
  for (let at = 0; at < values.length; at++) {
    const [input, value] = [inputs[at] as number, values[at] as number];
    diagonal[input] = (diagonal[input] as number) + curvature * value * value;
  }
  return (vector) => {
    for (let i = 0; i < vector.length; i++)
      vector[i] = (vector[i] as number) / (diagonal[i % width] as number);
  };
}

/** The lower half. Inputs ascend within a row. */
function hessianOf({ stride, width, inputs, values }: Design, curvature: number): Float64Array {
  const matrix = new Float64Array(width * width);
  for (let input = 0; input < width - 1; input++) matrix[input * width + input] = 1;
  for (let from = 0; from < values.length; from += stride) {
    for (let a = from; a < from + stride; a++) {
      const first = (inputs[a] as number) * width;
      const value = curvature * (values[a] as number);
      for (let b = from; b <= a; b++) {
        const at = first + (inputs[b] as number);
        matrix[at] = (matrix[at] as number) + value * (values[b] as number);
      }
    }
  }
  return matrix;
}

// The design matrix of the linear baseline: standardised numbers and one-hot categories, one entry for each cell.

/** Bounds the solver's memory. Beyond it, the rarest categories get no weights. */
const WEIGHTS_MAX = 200_000;
/** A new value may lie this share of the training range outside it, so that one outlier cannot ruin a score. */
const EXTRAPOLATION = 0.5;

interface Design {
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

function designOf({ columns }: Frame, rows: Uint32Array, outputs: number): Design {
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
function multiplyRow(design: Design, row: number, weights: Float64Array, sums: Float64Array): void {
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
function addRow(design: Design, row: number, slopes: Float64Array, gradient: Float64Array): void {
  const { stride, width, inputs, values } = design;
  for (let at = row * stride, end = at + stride; at < end; at++) {
    const value = values[at] as number;
    for (let k = 0, i = inputs[at] as number; k < slopes.length; k++, i += width)
      gradient[i] = (gradient[i] as number) + value * (slopes[k] as number);
  }
}
