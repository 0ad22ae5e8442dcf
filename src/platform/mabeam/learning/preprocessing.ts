/** How a table's raw columns become a model's inputs, as fitted on the training rows. Exports and model servers repeat it. */

import type { Result } from "../../../engine/base/index.ts";

/** A cell: a number, text as it would stand in the file, or null for a missing value. */
export type RawValue = number | string | null;

/** One input, `(value − mean) / deviation`, which is 0 for a missing value. */
export interface NumberColumn {
  readonly kind: "number";
  readonly name: string;
  readonly mean: number;
  readonly deviation: number;
  /** Whether a second input is set for a missing value. */
  readonly hasIndicator: boolean;
}

/** One input for each category. */
export interface CategoryColumn {
  readonly kind: "category";
  readonly name: string;
  readonly categories: readonly RawValue[];
  /** Whether a last input is set for every other value. */
  readonly hasOther: boolean;
  /** Texts that mean a category, each with its index. Undefined for a column without text. */
  readonly spellings: readonly (readonly [text: string, index: number])[] | undefined;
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
    values: readonly RawValue[],
  ): Result<{ readonly features: Float32Array; readonly warnings: readonly string[] }>;
  /** The values of `columns` in a row of the validation set. */
  validationRow(row: number): readonly RawValue[];
}
