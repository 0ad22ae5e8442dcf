/** Permutation importance: how much worse any model does on held-out rows when one of the file's columns is shuffled. */

import { createPrng } from "#beam/base/index.ts";
import { momentsOf, shuffledIndices, varianceOf } from "#beam/numeric/index.ts";
import type { Frame } from "../learning/index.ts";
import type { Importance } from "./model-report.ts";
import { largestOf, type Predict, readRow, sampleOf, widthOf } from "./predictions.ts";

/** Operations for all columns together, about a second. */
const WORK_MAX = 200_000_000;
/** For each column. A table with fewer rows is shuffled several times. */
const PREDICTIONS = { min: 20, max: 2_000 };
const SHUFFLES_MAX = 5;
/** If the budget allows fewer predictions than this, even the minimum would take too long. */
const AFFORDABLE_MIN = 2;

export interface ScoredModel {
  readonly predict: Predict;
  /** The rough cost of a prediction, such as trees × depth. It limits the rows that importance is measured on. */
  readonly operationsPerRow: number;
  /** False if the outputs only rank the classes. */
  readonly hasProbabilities?: boolean;
}

/** The parts of one column, such as a date's, are shuffled together. Empty if it would take too long. */
export function permutationImportance(frame: Frame, heldOut: Uint32Array, model: ScoredModel): Importance[] {
  const sources = new Map<string, number[]>();
  for (const [c, { source }] of frame.columns.entries())
    sources.set(source, [...(sources.get(source) ?? []), c]);
  const affordable = Math.floor(WORK_MAX / sources.size / (model.operationsPerRow + frame.columns.length));
  if (affordable < AFFORDABLE_MIN) return [];
  const count = Math.max(PREDICTIONS.min, Math.min(PREDICTIONS.max, affordable));
  const rows = sampleOf(heldOut, count);
  const random = createPrng("permutation importance");
  const shuffles = Array.from({ length: Math.min(SHUFFLES_MAX, Math.floor(count / rows.length)) }, () =>
    shuffledIndices(rows.length, random).map((i) => rows[i] as number),
  );
  const errorOf = squaredErrorOf(frame, model);
  const rises = new Float64Array(sources.size);
  const groups = [...sources.values()];
  const [own, changed] = [new Float32Array(frame.columns.length), new Float32Array(frame.columns.length)];
  for (const [i, row] of rows.entries()) {
    readRow(frame, row, own);
    const before = errorOf(own, row);
    for (const [g, group] of groups.entries()) {
      for (const donors of shuffles) {
        changed.set(own);
        for (const c of group) changed[c] = frame.columns[c]?.values[donors[i] as number] as number;
        if (group.some((c) => !Object.is(changed[c], own[c])))
          rises[g] = (rises[g] as number) + errorOf(changed, row) - before;
      }
    }
  }
  const unit = frame.target.kind === "regression" ? populationVariance(frame, heldOut) || 1 : 1;
  return [...sources.keys()]
    .map((column, g) => ({ column, value: (rises[g] as number) / (rows.length * shuffles.length * unit) }))
    .sort((a, b) => b.value - a.value);
}

function populationVariance({ y }: Frame, rows: Uint32Array): number {
  const moments = momentsOf(Float64Array.from(rows, (row) => y[row] as number));
  return (varianceOf(moments) * (rows.length - 1)) / rows.length;
}

/** For classes it is the Brier score, which unlike accuracy also moves when a class is rare. */
function squaredErrorOf(frame: Frame, model: ScoredModel): (values: Float32Array, row: number) => number {
  const out = new Float64Array(widthOf(frame));
  return (values, row) => {
    model.predict(values, out);
    const y = frame.y[row] as number;
    if (out.length > 1 && model.hasProbabilities === false)
      return largestOf(out, 0, out.length) === y ? 0 : 2;
    let sum = 0;
    for (let k = 0; k < out.length; k++) {
      const error = (out[k] as number) - (out.length === 1 ? y : Number(k === y));
      sum += error * error;
    }
    return sum;
  };
}
