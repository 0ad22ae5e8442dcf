/**
 * A table as raw columns, for models that need no scaling or one-hot encoding. Frames are large and never change, so
 * processes refer to them by name, as they do to datasets.
 */

import type { Result } from "#beam/base/index.ts";
import type { Dataset, Target } from "./dataset.ts";
import type { CategoryPattern, DateOrder, DatePart, RawValue } from "./preprocessing.ts";

export interface FrameColumn {
  /** Such as `price`, or `day: weekday` for one of several that come from the same column of the file. */
  readonly name: string;
  /** The file's column. */
  readonly source: string;
  readonly kind: "number" | "category";
  /** Unscaled and finite, or NaN for a missing value. A category is its index. */
  readonly values: Float32Array;
  /** At most 255, the most frequent first. */
  readonly categories?: readonly string[];
}

export interface Frame {
  readonly rows: number;
  /** Sorted by source, so that the order of a file's columns changes nothing. */
  readonly columns: readonly FrameColumn[];
  readonly target: Target;
  /** The index of the class, or the unscaled value. */
  readonly y: Float64Array;
}

/** How a cell of the file becomes the value of a frame's column. */
export type ColumnRule = {
  readonly name: string;
  readonly source: string;
  /** What `1.234` and `1,234` mean. */
  readonly decimal: "point" | "comma";
} & (
  | {
      readonly kind: "number";
      /** Present if the file wrote units: `m2` for `110.3 m2`, or empty for amounts such as `€95.5M`. */
      readonly unit?: string;
    }
  | { readonly kind: "date"; readonly part: DatePart; readonly order: DateOrder }
  | {
      readonly kind: "category";
      readonly categories: readonly (string | number)[];
      /** Whether every other value has the index `categories.length`. If not, it is read as missing. */
      readonly hasOther: boolean;
    }
);

/**
 * The `schema` has all that is needed to read a new file as the training file was read.
 * @format Model file #4
 */
export interface FrameSchema {
  /**
   * A rule for each input, with its `name`, the file's column as `source`, `decimal` and `kind`. A `number` may have a
   * `unit`, and a `date` has `part` and `order`. A `category` becomes its index in `categories`; an unlisted one is
   * the next index if `hasOther`, and otherwise missing.
   */
  readonly columns: readonly ColumnRule[];
  readonly target: string;
  /** Every column of the training file in its order, by which a file without a header is read. */
  readonly fileColumns: readonly string[];
  readonly hasHeader: boolean;
  readonly delimiter: string;
}

/** The least and greatest value of a file's column in training. */
export interface ColumnRange {
  readonly column: string;
  readonly low: number;
  readonly high: number;
  /** Whether its cells had percent signs, so that 8 means 8%. */
  readonly isPercent: boolean;
}

export interface Fold {
  readonly train: Uint32Array;
  readonly heldOut: Uint32Array;
}

/** A split that the table calls for, because its rows are in time order or an identifier repeats. */
export interface OtherSplit {
  readonly kind: "time" | "group";
  readonly column: string;
  /** What calls for it, as the start of a sentence. */
  readonly finding: string;
  /** How to choose it on the command line. */
  readonly option: string;
  /** For groups: the first row of each row's group. */
  readonly groupOf?: Uint32Array;
  /** No row is held out twice. */
  folds(): readonly Fold[];
}

export interface FrameTask {
  /** Every row that has a target. */
  readonly frame: Frame;
  /** `random`, `time:COLUMN` or `group:COLUMN`. */
  readonly splitBy: string;
  /** In a split by group: the first row of each row's group. */
  readonly groupOf?: Uint32Array;
  /** Empty unless the split was left open. */
  readonly otherSplits: readonly OtherSplit[];
  /** Folds of these rows that keep to the split's rule. Absent for the digits. */
  readonly folds?: (rows: Uint32Array) => readonly Fold[];
  /** Ascending row numbers. Together they hold each row once. A random split is stratified, and keeps repeated rows together. */
  readonly train: Uint32Array;
  readonly validation: Uint32Array;
  readonly test: Uint32Array;
  /** The training rows that are repeated. */
  readonly copied?: Uint32Array;
  readonly schema: FrameSchema;
  /** The file's columns that are used, in its order. */
  readonly columns: readonly string[];
  /** What was skipped, left out, assumed or found suspicious, as sentences. */
  readonly notes: readonly string[];
  /** Takes one value for each of `columns`, and gives one for each column of the frame. */
  readRow(
    values: readonly (RawValue | boolean)[],
  ): Result<{ readonly features: Float32Array; readonly warnings: readonly string[] }>;
  /** The values of `columns` in a row of the frame, as `readRow` takes them. */
  rawRow(row: number): readonly RawValue[];
  /** For the model file. */
  ranges(): readonly ColumnRange[];
  /** For exports: one for each of the `categories` of `schema.columns[column]`, then one for a missing value. Undefined without text. */
  patternsOf(column: number): readonly CategoryPattern[] | undefined;
}

/** Encoded inputs as numeric columns. `y` of a regression is unscaled. */
export function frameOfDataset({ rows, featureCount, classCount, features, ...given }: Dataset): Frame {
  const target: Target = given.target ?? {
    kind: "classification",
    name: "digit",
    classes: Array.from({ length: classCount }, (_, label) => String(label)),
  };
  const columns = Array.from({ length: featureCount }, (_, index): FrameColumn => {
    const name = `${given.target === undefined ? "pixel" : "input"} ${index}`;
    const values = new Float32Array(rows);
    for (let row = 0; row < rows; row++) values[row] = features[row * featureCount + index] as number;
    return { name, source: name, kind: "number", values };
  });
  const y =
    target.kind === "regression"
      ? Float64Array.from(given.targets ?? [], (score) => target.mean + score * target.deviation)
      : Float64Array.from(given.labels);
  return { rows, columns, target, y };
}
