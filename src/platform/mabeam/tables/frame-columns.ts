/** Turns inputs into the columns of a frame, each with the rule that reads its cells in a new file. */

import type { ColumnRule, FrameColumn } from "../learning/index.ts";
import type { Input } from "./inputs.ts";
import { type Category, categoryReader, compareCategories, toSingle, UNLISTED_WORD } from "./values.ts";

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

export interface BuiltColumn {
  readonly input: Input;
  readonly column: FrameColumn;
  readonly rule: ColumnRule;
  readonly note?: string;
}

/** `rows` are the table's rows that the frame holds. */
export function buildColumns(inputs: readonly Input[], rows: Uint32Array): readonly BuiltColumn[] {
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
