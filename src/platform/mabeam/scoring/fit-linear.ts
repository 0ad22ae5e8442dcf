/** The linear baseline. It minimises what scikit-learn's `Ridge(alpha=1)` and `LogisticRegression(C=1)` minimise. */

import {
  choleskyFactor,
  deviationOf,
  exp,
  ln,
  momentsOf,
  solveLowerInPlace,
  solveUpperInPlace,
} from "../../../engine/numeric/index.ts";
import type { Frame } from "../learning/index.ts";
import { addRow, type Design, designOf, multiplyRow } from "./design.ts";
import { minimise, type Problem } from "./lbfgs.ts";
import type { LinearModel } from "./linear-model.ts";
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
