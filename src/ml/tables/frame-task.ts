/** Makes a frame of a table, with its splits and the schema that reads new rows. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type {
  ColumnRule,
  Frame,
  FrameColumn,
  FrameSchema,
  FrameTask,
  RawValue,
  Target,
} from "../learning/index.ts";
import { patternsOf } from "./category-patterns.ts";
import { cleanCell, quoted } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { momentText } from "./dates.ts";
import { momentsOf } from "./encode.ts";
import { type Input, inputsOf } from "./inputs.ts";
import { rangesOf } from "./ranges.ts";
import { readBoolean } from "./raw-values.ts";
import { findRepeats } from "./repeats.ts";
import type { Selection } from "./selection.ts";
import { type SourceReader, sourceReader } from "./source-reader.ts";
import { planSplit } from "./split-plan.ts";
import {
  type Category,
  categoryReader,
  compareCategories,
  numberReader,
  toSingle,
  UNLISTED_WORD,
} from "./values.ts";
import { warningsOf } from "./warnings.ts";

function frameOf(selection: Selection): {
  readonly frame: Frame;
  readonly built: readonly BuiltColumn[];
} {
  const { features, rows, classes, labels } = selection;
  const { column, decimal, type } = selection.target;
  const built = buildColumns(inputsOf(features), rows);
  const numberAt = numberReader(column, decimal);
  const { mean, deviation } = momentsOf(numberAt, rows);
  const target: Target =
    type === "number"
      ? { kind: "regression", name: column.name, mean, deviation }
      : { kind: "classification", name: column.name, classes };
  const answerAt = type === "number" ? numberAt : (row: number): number => labels[row] as number;
  const y = new Float64Array(rows.length).map((_, i) => answerAt(rows[i] as number));
  return { frame: { rows: rows.length, columns: built.map((one) => one.column), target, y }, built };
}

export function buildFrameTask(selection: Selection): Result<FrameTask> {
  const { table, features, rows } = selection;
  const { frame, built } = frameOf(selection);
  const repeats = findRepeats(frame);
  const plan = planSplit(selection, frame, repeats);
  if (!plan.ok) return plan;
  const { splitBy, notes: splitNotes } = plan.value;
  const schema: FrameSchema = {
    columns: built.map(({ rule }) => rule),
    target: frame.target.name,
    fileColumns: table.names,
    hasHeader: table.hasHeader,
    delimiter: table.delimiter,
  };
  const readers = features.map(({ column }) => sourceReader(schema, column.name));
  return ok({
    frame,
    ...plan.value,
    schema,
    columns: features.map(({ column }) => column.name),
    notes: [
      ...splitNotes,
      ...selection.notes,
      ...built.flatMap(({ note }) => note ?? []),
      ...warningsOf(selection, frame, repeats, splitBy === "random"),
    ],
    readRow: (values) => readRow(features, readers, values, new Float32Array(built.length)),
    rawRow: (row) => features.map((typed) => rawValueOf(typed, rows[row] as number)),
    ranges: () => rangesOf(frame, schema, [...features, selection.target]),
    patternsOf(index) {
      const { input, rule } = built[index] as BuiltColumn;
      const hasText = rule.kind === "category" && input.column.words.length > 0;
      return hasText ? patternsOf(input, [...rule.categories, null]) : undefined;
    },
  });
}

function readRow(
  columns: readonly TypedColumn[],
  readers: readonly SourceReader[],
  values: readonly (RawValue | boolean)[],
  features: Float32Array,
): ReturnType<FrameTask["readRow"]> {
  const warnings: string[] = [];
  for (const [index, typed] of columns.entries()) {
    const given = values[index] ?? null;
    const value = typeof given === "boolean" ? readBoolean(typed, given) : given;
    const { read, expected } = readers[index] as SourceReader;
    if (read(typeof value === "string" ? cleanCell(value) : (value ?? ""), features, 0)) continue;
    const [name, text] = [quoted(typed.column.name), quoted(String(value))];
    if (expected !== "category")
      return err(`${name} needs a ${expected}, or nothing if it is missing; got ${text}`);
    warnings.push(`training never saw ${text} in ${name}, or too rarely`);
  }
  return ok({ features, warnings });
}

function rawValueOf({ column, decimal, type, dates }: TypedColumn, row: number): RawValue {
  if (dates !== undefined) {
    const moment = {
      days: dates.days[row] as number,
      seconds: dates.seconds[row] as number,
      fraction: dates.fractions?.[row] ?? 0,
    };
    return Number.isNaN(moment.seconds) ? null : momentText(moment);
  }
  const value = categoryReader(column, decimal)(row);
  return type === "number" && typeof value === "string" ? null : value;
}

// Turns inputs into the columns of a frame, each with the rule that reads its cells in a new file.

/** What a byte can index beside the missing value. */
const CATEGORIES_MAX = 255;
/**
 * Categories in one input of the trees. A column with more is spread over up to eight, each with one index for all the
 * categories that it does not list. The further inputs take only categories of five rows or more.
 *
 * @limit Tables
 */
const LISTED_MAX = CATEGORIES_MAX - 1;
const SPREAD_MAX = 8;
/** Bounds the memory of all the further columns. */
const SPREAD_CELLS_MAX = 16_000_000;
/** A rarer category does not earn a place in a further column. */
const SPREAD_ROWS_MIN = 5;

interface BuiltColumn {
  readonly input: Input;
  readonly column: FrameColumn;
  readonly rule: ColumnRule;
  readonly note?: string;
}

/** `rows` are the table's rows that the frame holds. */
function buildColumns(inputs: readonly Input[], rows: Uint32Array): readonly BuiltColumn[] {
  let room = Math.floor(SPREAD_CELLS_MAX / rows.length);
  return inputs.flatMap((input) => {
    if (input.type === "number") return numberColumn(input, rows);
    const built = categoryColumns(input, rows, Math.min(SPREAD_MAX, 1 + room));
    room -= built.length - 1;
    return built;
  });
}

function numberColumn(input: Input, rows: Uint32Array): BuiltColumn {
  const { name, decimal, numberAt, part, dates, unit } = input;
  const source = input.column.name;
  const values = new Float32Array(rows.length);
  for (let i = 0; i < rows.length; i++) values[i] = toSingle(numberAt(rows[i] as number));
  const rule: ColumnRule =
    part !== undefined && dates !== undefined
      ? { name, source, decimal, kind: "date", part, order: dates.order }
      : { name, source, decimal, kind: "number", ...(unit !== undefined && { unit }) };
  return { input, column: { name, source, kind: "number", values }, rule };
}

function categoryColumns(input: Input, rows: Uint32Array, spreadMax: number): readonly BuiltColumn[] {
  const { column, decimal, name: source } = input;
  const categoryAt = categoryReader(column, decimal);
  const counts = new Map<Category, number>();
  for (const row of rows) {
    const category = categoryAt(row);
    if (category !== null) counts.set(category, (counts.get(category) ?? 0) + 1);
  }
  const hasOther = counts.size > CATEGORIES_MAX;
  if (column.hasTooManyWords) counts.delete(UNLISTED_WORD);
  const listed = [...counts]
    .sort((a, b) => b[1] - a[1] || compareCategories(a[0], b[0]))
    .filter(([, count], rank) => !hasOther || rank < LISTED_MAX || count >= SPREAD_ROWS_MIN)
    .slice(0, hasOther ? spreadMax * LISTED_MAX : CATEGORIES_MAX)
    .map(([category]) => category as string | number);
  const rankOf = new Map<Category, number>(listed.map((category, rank) => [category, rank]));
  rankOf.set(null, Number.NaN);
  const ranks = new Float32Array(rows.length);
  for (let i = 0; i < rows.length; i++) ranks[i] = rankOf.get(categoryAt(rows[i] as number)) ?? -1;
  const size = hasOther ? LISTED_MAX : CATEGORIES_MAX;
  const total = `${column.hasTooManyWords ? "more than " : ""}${counts.size}`;
  const note = `${source} has ${total} categories; all but the ${listed.length} most frequent count as one.`;
  return Array.from({ length: Math.max(1, Math.ceil(listed.length / size)) }, (_, index) => {
    const from = index * size;
    const categories = listed.slice(from, from + size);
    const name = index === 0 ? source : `${source}: categories ${from + 1} to ${from + categories.length}`;
    const values = hasOther ? ranks.map((rank) => indexAmong(rank - from, categories.length)) : ranks;
    const names = [...categories.map(String), ...(hasOther ? [UNLISTED_WORD] : [])];
    return {
      input,
      column: { name, source, kind: "category", values, categories: names },
      rule: { name, source, decimal, kind: "category", categories, hasOther },
      ...(index === 0 && (listed.length < counts.size || column.hasTooManyWords) && { note }),
    };
  });
}

/** NaN stays. */
function indexAmong(rank: number, count: number): number {
  return rank < 0 || rank >= count ? count : rank;
}
