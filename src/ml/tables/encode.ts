/**
 * **The network's inputs** are fitted on the training rows only. Numbers are standardised and clipped at six standard
 * deviations; a missing one becomes the mean and sets an indicator. Categories are one-hot whatever their letter case,
 * and missing is a category. Rare ones are merged beyond 32 inputs a column, or fewer in a very wide table.
 *
 * A column whose 99th percentile is at least ten times its median becomes `sign(x) · ln(1 + abs(x) / scale)`.
 * Trees take the raw values.
 *
 * @format Preprocessing
 */

import { ok } from "#beam/base/index.ts";
import { type ColumnFormat, compressTail, type InputColumn, type Preprocessing } from "../learning/index.ts";
import { patternsOf } from "./category-patterns.ts";
import { CELL, quoted } from "./cells.ts";
import type { Input } from "./inputs.ts";
import { readValue } from "./raw-values.ts";
import { type Category, categoryReader, UNLISTED_WORD } from "./values.ts";

/** Two inputs for each of the most columns a table may have. */
const INPUTS_MAX = 1_000;
const ONE_HOT_MAX = 32;
/** In standard deviations; one outlier must not make training diverge. */
const CLIP = 6;
/** With more columns the inputs are scaled down, so that the same learning rates are stable for any width. */
const UNSCALED_COLUMNS = 16;
/** A tail is long if the 99th percentile is this many medians; an exponential distribution has 6.6. */
const LONG_TAIL_RATIO = 10;
const TAIL_SAMPLE_ROWS = 10_000;

interface Encoder {
  readonly width: number;
  readonly note?: string;
  readonly typed: Input;
  readonly describe: () => InputColumn;
  readonly valueAt: (row: number) => Category;
  /** Writes a value's inputs from `at` on, where there are zeros. False for a category that has no input. */
  readonly write: (value: Category, features: Float32Array, at: number) => boolean;
}

export interface Encoding {
  readonly width: number;
  readonly notes: readonly string[];
  readonly encode: (rows: Uint32Array) => Float32Array;
  readonly preprocessing: (validation: Uint32Array) => Preprocessing;
}

export function fitEncoding(columns: readonly Input[], train: Uint32Array): Encoding {
  const categorical = columns.filter(({ type }) => type === "category").length;
  // The parts of many dates can leave no room.
  const room = Math.max(2 * categorical, INPUTS_MAX - 2 * (columns.length - categorical));
  const widthMax = Math.min(ONE_HOT_MAX, Math.floor(room / Math.max(1, categorical)));
  const scale = Math.min(1, Math.sqrt(UNSCALED_COLUMNS / columns.length));
  const encoders = columns.map((one) =>
    one.type === "number"
      ? fitNumber(one, train, scale, logScaleOf(one, train))
      : fitOneHot(one, train, scale, widthMax),
  );
  const width = encoders.reduce((sum, encoder) => sum + encoder.width, 0);
  const encode = (rows: Uint32Array): Float32Array => {
    const features = new Float32Array(rows.length * width);
    let offset = 0;
    for (const { write, valueAt, width: own } of encoders) {
      for (let i = 0; i < rows.length; i++) write(valueAt(rows[i] as number), features, i * width + offset);
      offset += own;
    }
    return features;
  };
  const preprocessing = (validation: Uint32Array): Preprocessing => ({
    columns: encoders.map(({ describe }) => describe()),
    clip: CLIP,
    scale,
    encodeRow: (values) => encodeRow(encoders, values, new Float32Array(width)),
    validationRow: (row) => encoders.map(({ valueAt }) => valueAt(validation[row] as number)),
  });
  return { width, notes: encoders.flatMap(({ note }) => note ?? []), encode, preprocessing };
}

function encodeRow(
  encoders: readonly Encoder[],
  values: readonly (Category | boolean)[],
  features: Float32Array,
): ReturnType<Preprocessing["encodeRow"]> {
  const warnings: string[] = [];
  let offset = 0;
  for (const [index, { typed, write, width }] of encoders.entries()) {
    const read = readValue(typed, values[index] ?? null);
    if (!read.ok) return read;
    if (!write(read.value, features, offset)) {
      const what = read.value === null ? "a missing value" : quoted(String(read.value));
      warnings.push(`training never saw ${what} in ${quoted(typed.column.name)}`);
    }
    offset += width;
  }
  return ok({ features, warnings });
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

function formatOf({ column, decimal, type, name, unit, dates, part }: Input): ColumnFormat {
  const hasComma = column.count(CELL.decimalComma) + column.count(CELL.ambiguousComma) > 0;
  return {
    name,
    decimal,
    ...(unit !== undefined && { unit }),
    ...(dates && part && { date: { source: column.name, part, order: dates.order } }),
    textIsMissing: type === "number" && (dates === undefined ? column.words.length : dates.unreadable) > 0,
    hasOnlyThousandsPoints:
      decimal === "comma" &&
      column.count(CELL.ambiguousPoint) > 0 &&
      column.count(CELL.decimalPoint) === 0 &&
      !hasComma,
  };
}

/** For a long tail, the magnitude from which values are compressed: nearly the smallest. `train` is in random order. */
function logScaleOf({ numberAt, part }: Input, train: Uint32Array): number | undefined {
  if (part !== undefined) return undefined;
  const magnitudes = Float64Array.from(train.subarray(0, TAIL_SAMPLE_ROWS), (row) => Math.abs(numberAt(row)))
    .filter((magnitude) => magnitude > 0)
    .sort();
  const quantile = (share: number): number => magnitudes[Math.floor(share * magnitudes.length)] ?? Number.NaN;
  return quantile(0.99) >= LONG_TAIL_RATIO * quantile(0.5) ? quantile(0.05) : undefined;
}

/** Standardised. A missing value becomes the mean, and sets a second input if training saw any. */
function fitNumber(typed: Input, train: Uint32Array, scale: number, logScale: number | undefined): Encoder {
  const { numberAt } = typed;
  const { count, mean, deviation } = momentsOf((row) => compressTail(numberAt(row), logScale), train);
  const hasGaps = count < train.length;
  return {
    width: hasGaps ? 2 : 1,
    typed,
    describe: () => ({
      kind: "number",
      ...formatOf(typed),
      mean,
      deviation,
      hasIndicator: hasGaps,
      ...(logScale !== undefined && { logScale }),
    }),
    valueAt(row) {
      const value = numberAt(row);
      return Number.isNaN(value) ? null : value;
    },
    write(value, features, at) {
      if (typeof value === "number")
        features[at] =
          scale * Math.max(-CLIP, Math.min(CLIP, (compressTail(value, logScale) - mean) / deviation));
      else if (hasGaps) features[at + 1] = scale;
      return true;
    },
  };
}

/** A missing value is a category. Rare categories share the last input; unseen ones do too, or set none. */
function fitOneHot(typed: Input, train: Uint32Array, scale: number, widthMax: number): Encoder {
  const { column, decimal } = typed;
  const categoryAt = categoryReader(column, decimal);
  const counts = new Map<Category, number>();
  for (const row of train) {
    const category = categoryAt(row);
    counts.set(category, (counts.get(category) ?? 0) + 1);
  }
  const isCapped = counts.size > widthMax;
  // No single cell means the words that the column had no room for, so they are among the rare ones.
  const named = [...counts].filter(([one]) => !(isCapped && column.hasTooManyWords && one === UNLISTED_WORD));
  const frequent = named.sort((a, b) => b[1] - a[1]).slice(0, isCapped ? widthMax - 1 : widthMax);
  const inputs = new Map(frequent.map(([category], input) => [category, input]));
  const note = `${column.name} has ${counts.size} categories; all but the ${inputs.size} most frequent are merged.`;
  return {
    width: Math.min(counts.size, widthMax),
    ...(isCapped && { note }),
    typed,
    describe: () => ({
      kind: "category",
      ...formatOf(typed),
      categories: [...inputs.keys()],
      hasOther: isCapped,
      patterns: column.words.length === 0 ? undefined : patternsOf(typed, [...inputs.keys()]),
    }),
    valueAt: categoryAt,
    write(value, features, at) {
      const input = inputs.get(value) ?? (isCapped ? inputs.size : undefined);
      if (input !== undefined) features[at + input] = scale;
      return input !== undefined;
    },
  };
}
