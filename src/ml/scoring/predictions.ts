/** A model as scoring sees it, and its outputs on chosen rows. */

import { createPrng } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import type { Frame } from "../learning/index.ts";

/** Takes a value for each column of the frame. Writes each class's probability, or a regression's value. */
export type Predict = (row: Float32Array, out: Float64Array) => void;

export interface Predictions {
  /** A class index or a value for each row. */
  readonly actual: Float64Array;
  /** Row by row, `width` each. */
  readonly outputs: Float64Array;
  /** The number of classes, or 1 for regression. */
  readonly width: number;
}

export function widthOf({ target }: Frame): number {
  return target.kind === "classification" ? target.classes.length : 1;
}

export function readRow({ columns }: Frame, row: number, into: Float32Array): void {
  for (let c = 0; c < columns.length; c++) into[c] = columns[c]?.values[row] as number;
}

export function predictRows(frame: Frame, rows: Uint32Array, predict: Predict): Predictions {
  const width = widthOf(frame);
  const outputs = new Float64Array(rows.length * width);
  const [values, out] = [new Float32Array(frame.columns.length), new Float64Array(width)];
  for (let i = 0; i < rows.length; i++) {
    readRow(frame, rows[i] as number, values);
    predict(values, out);
    outputs.set(out, i * width);
  }
  return { actual: Float64Array.from(rows, (row) => frame.y[row] as number), outputs, width };
}

/** The first of the largest of `width` outputs that begin at `from`. */
export function largestOf(outputs: Float64Array, from: number, width: number): number {
  let best = 0;
  for (let k = 1; k < width; k++)
    if ((outputs[from + k] as number) > (outputs[from + best] as number)) best = k;
  return best;
}

/** At most `count` of the rows, in random order, and always the same. */
export function sampleOf(rows: Uint32Array, count: number): Uint32Array {
  const order = shuffledIndices(rows.length, createPrng("scoring sample"));
  return order.subarray(0, count).map((i) => rows[i] as number);
}

/** The class shares or the mean of the training rows, whatever the row. */
export function fitDummy(frame: Frame, rows: Uint32Array): Predict {
  const sums = new Float64Array(widthOf(frame));
  const isRegression = frame.target.kind === "regression";
  for (const row of rows) {
    const y = frame.y[row] as number;
    const at = isRegression ? 0 : y;
    sums[at] = (sums[at] as number) + (isRegression ? y : 1);
  }
  const means = sums.map((sum) => sum / rows.length);
  return (_row, out) => out.set(means);
}
