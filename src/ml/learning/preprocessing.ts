/** How a table's raw columns become a model's inputs, as fitted on the training rows. Exports and model servers repeat it. */

import type { Result } from "#beam/base/index.ts";
import { ln } from "#beam/numeric/index.ts";

/** A cell: a number, text as it would stand in the file, or null for a missing value. */
export type RawValue = number | string | null;

/** A larger number is not a value: its square would overflow in the variance. */
export const MAGNITUDE_MAX = 1e100;

/** `weekday` is 0 on Monday. `day number` counts from 1970-01-01, with the time of day as its fraction. */
export type DatePart =
  "year" | "month" | "day" | "weekday" | "hour" | "minute" | "second of day" | "day number";

/** What `01/02/2024` means. It is `unknown` if the file had no such date. */
export type DateOrder = "dmy" | "mdy" | "unknown";

/** How the training file writes a column. */
export interface ColumnFormat {
  readonly name: string;
  /** What `1.234` and `1,234` mean. */
  readonly decimal: "point" | "comma";
  /** A column of numbers that had text, which the user chose to read as missing. */
  readonly textIsMissing: boolean;
  /** Whole numbers such as `1.234`, which other readers take for fractions. */
  readonly hasOnlyThousandsPoints: boolean;
  /** Present if the file wrote units: `m2` for `110.3 m2`, or empty for amounts such as `€95.5M`. */
  readonly unit?: string;
  /** Present if this input is a part of the dates in the file's column `source`. */
  readonly date?: { readonly source: string; readonly part: DatePart; readonly order: DateOrder };
}

/** One input, `(value − mean) / deviation`, which is 0 for a missing value. */
export interface NumberColumn extends ColumnFormat {
  readonly kind: "number";
  readonly mean: number;
  readonly deviation: number;
  /** Whether a second input is set for a missing value. */
  readonly hasIndicator: boolean;
  /** Present for a long tail. The value then goes through `compressTail` first, and the moments are those of the result. */
  readonly logScale?: number;
}

/** `sign(value) · ln(1 + |value| / logScale)`, or the value itself without a scale. */
export function compressTail(value: number, logScale: number | undefined): number {
  if (logScale === undefined || Number.isNaN(value)) return value;
  return Math.sign(value) * ln(1 + Math.abs(value) / logScale);
}

/** The cells that mean a category: those that match the RE2 pattern as a whole, and those that equal one of the texts. */
export interface CategoryPattern {
  readonly pattern: string;
  readonly longTexts: readonly string[];
}

/** One input for each category. */
export interface CategoryColumn extends ColumnFormat {
  readonly kind: "category";
  readonly categories: readonly RawValue[];
  /** Whether a last input is set for every other value. */
  readonly hasOther: boolean;
  /** One for each category. Undefined for a column without text. */
  readonly patterns: readonly CategoryPattern[] | undefined;
}

export type InputColumn = NumberColumn | CategoryColumn;

export interface Preprocessing {
  /** In the order of the model's inputs. */
  readonly columns: readonly InputColumn[];
  /** Standardised numbers are clipped at this magnitude. */
  readonly clip: number;
  /** Multiplies every input. */
  readonly scale: number;
  /** Takes one value for each of `columns`. A warning names a category that training never saw. */
  encodeRow(
    values: readonly (RawValue | boolean)[],
  ): Result<{ readonly features: Float32Array; readonly warnings: readonly string[] }>;
  /** The values of `columns` in a row of the validation set. */
  validationRow(row: number): readonly RawValue[];
}
