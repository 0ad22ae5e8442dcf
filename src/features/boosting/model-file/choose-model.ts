/** Whether the trees or the linear model are the better bet for new rows. It reads no test row. */

import type { Frame, FrameTask } from "../../../platform/mabeam/learning/index.ts";
import { type Predictor, predictBatch, widthOf } from "./predictor.ts";

/** In standard errors. Tuning and early stopping have fitted the trees to the validation rows, so a tie goes to the linear model. */
const LEAD_MIN = 1;
const ROWS_MAX = 10_000;

/**
 * Compares squared errors, of the value or of the probabilities (the Brier score), row by row. They are far less noisy than accuracy.
 *
 * Copies of a row stay in one split, so the validation rows stand only for new rows that have no copy in the file. New rows have
 * one about as often as the file's own rows do, and for that share the errors on the copied training rows count.
 */
export function prefersTrees(task: FrameTask, trees: Predictor, linear: Predictor): boolean {
  const { frame, train, validation, copied = new Uint32Array() } = task;
  const leadOn = (rows: Uint32Array): Mean => {
    const step = Math.ceil(rows.length / ROWS_MAX);
    const sample = rows.filter((_, at) => at % step === 0);
    const ofTrees = errorsOf(frame, sample, trees);
    return meanOf(errorsOf(frame, sample, linear).map((error, at) => error - (ofTrees[at] as number)));
  };
  const share = copied.length / train.length;
  const { mean, standardError } = leadOn(validation);
  return (1 - share) * (mean - LEAD_MIN * standardError) + share * leadOn(copied).mean > 0;
}

function errorsOf({ columns, y }: Frame, rows: Uint32Array, predictor: Predictor): Float64Array {
  const [values, out] = [new Float32Array(columns.length), new Float64Array(widthOf(predictor.output))];
  return Float64Array.from(rows, (row) => {
    for (const [at, column] of columns.entries()) values[at] = column.values[row] as number;
    predictBatch(predictor, values, 1, out);
    return out.reduce((sum, predicted, k) => {
      const error = predicted - (out.length === 1 ? (y[row] as number) : Number(k === y[row]));
      return sum + error * error;
    }, 0);
  });
}

interface Mean {
  readonly mean: number;
  readonly standardError: number;
}

function meanOf(values: Float64Array): Mean {
  const count = Math.max(1, values.length);
  const mean = values.reduce((sum, value) => sum + value, 0) / count;
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  return { mean, standardError: Math.sqrt(squares) / count };
}
