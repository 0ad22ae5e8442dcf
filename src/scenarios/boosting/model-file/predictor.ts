/** Predictions of either kind of stored model. */

import { predictBoostedBatch } from "#ml/boosting/index.ts";
import { predictLinear } from "#ml/scoring/index.ts";
import type { ModelFile, Output } from "./model-file.ts";

export type Predictor = Pick<ModelFile, "model" | "output">;

/** The numbers predicted for a row: a probability for each class, or one value. */
export function widthOf(output: Output): number {
  return output.task === "classification" ? output.classes.length : 1;
}

/** `values` and `out` hold `count` rows, one after the other. */
export function predictBatch(
  { model, output }: Predictor,
  values: Float32Array,
  count: number,
  out: Float64Array,
): void {
  if (model.kind === "boosted-trees") predictBoostedBatch(model, values, count, out);
  else {
    const [columns, width] = [model.terms.length, widthOf(output)];
    for (let row = 0; row < count; row++)
      predictLinear(model, values.subarray(row * columns), out.subarray(row * width, (row + 1) * width));
  }
  if (output.task === "regression" && output.isNonNegative)
    for (let row = 0; row < count; row++) out[row] = Math.max(0, out[row] as number);
}
