/** A trained model with all that is needed to read a new file, as JSON. docs/formats.md describes the format. */

import type { BoostedModel } from "../../../platform/mabeam/boosting/index.ts";
import type { FrameSchema, Metric } from "../../../platform/mabeam/learning/index.ts";
import type { LinearModel } from "../../../platform/mabeam/scoring/index.ts";

export const MODEL_FORMAT = "mabeam-model";
export const MODEL_VERSION = 1;
/** A larger file is refused before it is read. */
export const MODEL_BYTES_MAX = 200_000_000;

export type StoredModel =
  | ({ readonly kind: "boosted-trees" } & BoostedModel)
  | ({ readonly kind: "linear" } & LinearModel);

/** What the model's outputs mean. A target that was never negative in training is never predicted to be. */
export type Output =
  | { readonly task: "classification"; readonly classes: readonly string[] }
  | { readonly task: "regression"; readonly isNonNegative: boolean };

export interface ModelFile {
  readonly format: typeof MODEL_FORMAT;
  readonly version: typeof MODEL_VERSION;
  /** Scores from before the refit on all `rows`. Prediction does not use them. */
  readonly training: {
    readonly rows: number;
    readonly metric: Metric;
    readonly validation: number;
    readonly test: number;
    /** The verdict, if it was bad, or if the test score did not hold on later rows or unseen groups. */
    readonly warning?: string | undefined;
  };
  readonly output: Output;
  readonly schema: FrameSchema;
  readonly model: StoredModel;
}

/** A line for each top-level field, so that the first lines show what the file is. */
export function modelFileText(file: ModelFile): string {
  const lines = Object.entries(file).map(([name, value]) => `  "${name}": ${JSON.stringify(value)}`);
  return `{\n${lines.join(",\n")}\n}\n`;
}
