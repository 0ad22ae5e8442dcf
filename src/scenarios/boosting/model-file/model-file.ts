/** A trained model with all that is needed to read a new file, as JSON. */

import type { BoostedModel } from "#ml/boosting/index.ts";
import type { ColumnRange, FrameSchema, Metric, ReaderVersion } from "#ml/learning/index.ts";
import type { LinearModel } from "#ml/scoring/index.ts";

export const MODEL_FORMAT = "mabeam-model";
export const MODEL_VERSION = 1;
/**
 * A model file. A larger one is refused before it is read.
 * @limit Tables
 */
export const MODEL_BYTES_MAX = 200_000_000;

export type StoredModel =
  ({ readonly kind: "boosted-trees" } & BoostedModel) | ({ readonly kind: "linear" } & LinearModel);

/** What the model's outputs mean. A target that was never negative in training is never predicted to be. */
export type Output =
  | { readonly task: "classification"; readonly classes: readonly string[] }
  | { readonly task: "regression"; readonly isNonNegative: boolean };

/**
 * `mabeam train` and the export format `model` write this JSON object. It holds column names, categories, ranges and
 * thresholds, but no rows. Later releases keep reading version 1; a newer version is refused, and unknown fields are
 * ignored.
 *
 * @format Model file #1
 */
export interface ModelFile {
  readonly format: typeof MODEL_FORMAT;
  readonly version: typeof MODEL_VERSION;
  /** Scores from before the refit on all `rows`. Prediction does not use them. */
  readonly training: {
    readonly rows: number;
    readonly metric: Metric;
    readonly validation: number;
    readonly test: number;
    /**
     * The verdict, if it was bad or the test score did not hold on later rows or unseen groups. `predict` repeats it.
     */
    readonly warning?: string | undefined;
  };
  /**
   * `{ task: "classification", classes }`, or `{ task: "regression", isNonNegative }`, which clips predictions at 0.
   */
  readonly output: Output;
  /** How a row of a file becomes the inputs, which are 32-bit floats. */
  readonly schema: FrameSchema;
  /**
   * `{ column, low, high, isPercent }` for each numeric column and target, and for the day number of each date. With
   * `isPercent`, 8 means 8%. Files of release 0.3.0 and earlier lack it, and get a workbook's cells as they did then.
   */
  readonly ranges?: readonly ColumnRange[] | undefined;
  /**
   * The version of the rules for number formats and headers, now 3. A file without it gets the rules of the release
   * that trained it, and so the same predictions.
   */
  readonly reader?: ReaderVersion | undefined;
  /**
   * Its `kind` is `boosted-trees` or `linear`. It computes one score, which is the value or the log-odds of the second
   * class, or with more classes one score for each, which go through a softmax.
   */
  readonly model: StoredModel;
}

/** A line for each top-level field, so that the first lines show what the file is. */
export function modelFileText(file: ModelFile): string {
  const lines = Object.entries(file).map(([name, value]) => `  "${name}": ${JSON.stringify(value)}`);
  return `{\n${lines.join(",\n")}\n}\n`;
}
