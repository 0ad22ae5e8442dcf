/** Turns columns into the network's inputs. Invariant: everything is fitted on the training rows only. */

import { nameKey } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { type Category, categoryReader, numberReader } from "./values.ts";

/** Two inputs for each of the most columns a table may have. */
const INPUTS_MAX = 1_000;
const ONE_HOT_MAX = 32;
/** In standard deviations; one outlier must not make training diverge. */
const CLIP = 6;
/** With more columns the inputs are scaled down, so that the same learning rates are stable for any width. */
const UNSCALED_COLUMNS = 16;

interface Encoder {
  readonly width: number;
  readonly note?: string;
  /** Writes a row's inputs from `at` on, where there are zeros. */
  readonly write: (row: number, features: Float32Array, at: number) => void;
}

export interface Encoding {
  readonly width: number;
  readonly notes: readonly string[];
  readonly encode: (rows: Uint32Array) => Float32Array;
}

export function fitEncoding(columns: readonly TypedColumn[], train: Uint32Array): Encoding {
  const categorical = columns.filter(({ type }) => type === "category").length;
  const room = INPUTS_MAX - 2 * (columns.length - categorical);
  const widthMax = Math.min(ONE_HOT_MAX, Math.floor(room / Math.max(1, categorical)));
  const scale = Math.min(1, Math.sqrt(UNSCALED_COLUMNS / columns.length));
  // By name, so that the order of the file's columns does not change the run.
  const encoders = columns
    .toSorted((a, b) => (nameKey(a.column.name) < nameKey(b.column.name) ? -1 : 1))
    .map((one) =>
      one.type === "number" ? fitNumber(one, train, scale) : fitOneHot(one, train, scale, widthMax),
    );
  const width = encoders.reduce((sum, encoder) => sum + encoder.width, 0);
  const encode = (rows: Uint32Array): Float32Array => {
    const features = new Float32Array(rows.length * width);
    let offset = 0;
    for (const encoder of encoders) {
      for (let i = 0; i < rows.length; i++) encoder.write(rows[i] as number, features, i * width + offset);
      offset += encoder.width;
    }
    return features;
  };
  return { width, notes: encoders.flatMap(({ note }) => note ?? []), encode };
}

/** Of the values that are not NaN. The deviation of a constant is given as 1. */
export function momentsOf(numberAt: (row: number) => number, rows: Uint32Array) {
  let [count, mean, squares] = [0, 0, 0];
  for (const row of rows) {
    const value = numberAt(row);
    if (Number.isNaN(value)) continue;
    const before = value - mean;
    mean += before / ++count;
    squares += before * (value - mean);
  }
  return { count, mean, deviation: Math.sqrt(squares / count) || 1 };
}

/** Standardised. A missing value becomes the mean, and sets a second input if training saw any. */
function fitNumber({ column, decimal }: TypedColumn, train: Uint32Array, scale: number): Encoder {
  const numberAt = numberReader(column, decimal);
  const { count, mean, deviation } = momentsOf(numberAt, train);
  const hasGaps = count < train.length;
  return {
    width: hasGaps ? 2 : 1,
    write(row, features, at) {
      const score = (numberAt(row) - mean) / deviation;
      if (!Number.isNaN(score)) features[at] = scale * Math.max(-CLIP, Math.min(CLIP, score));
      else if (hasGaps) features[at + 1] = scale;
    },
  };
}

/** A missing value is a category. Rare categories share the last input; unseen ones do too, or set none. */
function fitOneHot(
  { column, decimal }: TypedColumn,
  train: Uint32Array,
  scale: number,
  widthMax: number,
): Encoder {
  const categoryAt = categoryReader(column, decimal);
  const counts = new Map<Category, number>();
  for (const row of train) {
    const category = categoryAt(row);
    counts.set(category, (counts.get(category) ?? 0) + 1);
  }
  const isCapped = counts.size > widthMax;
  const frequent = [...counts].sort((a, b) => b[1] - a[1]).slice(0, isCapped ? widthMax - 1 : widthMax);
  const inputs = new Map(frequent.map(([category], input) => [category, input]));
  const note = `${column.name} has ${counts.size} categories; all but the ${inputs.size} most frequent are merged.`;
  return {
    width: Math.min(counts.size, widthMax),
    ...(isCapped && { note }),
    write(row, features, at) {
      const input = inputs.get(categoryAt(row)) ?? (isCapped ? inputs.size : undefined);
      if (input !== undefined) features[at + input] = scale;
    },
  };
}
