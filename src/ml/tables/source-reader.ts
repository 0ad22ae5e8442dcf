/** Reads the cells of one column of a new file into a row of a frame, by the rules that training settled. */

import type { ColumnRule, DateOrder, FrameSchema } from "../learning/index.ts";
import { CELL, categoryKey, isNumber, readCell } from "./cells.ts";
import { type Moment, partOf, readMoment } from "./dates.ts";
import { readQuantity } from "./quantities.ts";
import { type Decimal, numberOfCell, toSingle } from "./values.ts";

export interface SourceReader {
  readonly expected: ColumnRule["kind"];
  /** Writes a clean cell into the row that starts at `at`. False if it is unreadable, or a category that is not listed. */
  readonly read: (cell: string | number, values: Float32Array, at: number) => boolean;
}

/** What a new file shows of its own conventions. */
export interface Conventions {
  readonly decimal?: Decimal | undefined;
  readonly order?: DateOrder | undefined;
  /** The seconds of a duration such as `123:30`. Runs and models that were stored without this do not read one. */
  readonly durationOf?: ((cell: string) => number | undefined) | undefined;
  /** Gives a date or time the parts that it had in training. */
  readonly align?: ((moment: Moment) => Moment) | undefined;
}

type Placed<Kind> = Extract<ColumnRule, { kind: Kind }> & { readonly index: number };

export function sourceReader(schema: FrameSchema, source: string, shown: Conventions = {}): SourceReader {
  const rules = schema.columns.flatMap((rule, index) => (rule.source === source ? { ...rule, index } : []));
  const first = rules[0] as (typeof rules)[number];
  const decimal = shown.decimal ?? first.decimal;
  if (first.kind === "number") return { expected: "number", read: numberCells(first, decimal, shown) };
  if (first.kind === "date") {
    const parts = rules.filter((rule) => rule.kind === "date");
    return { expected: "date", read: dateCells(parts, shown.order ?? first.order, shown) };
  }
  const lists = rules.filter((rule) => rule.kind === "category");
  return { expected: "category", read: categoryCells(lists, decimal) };
}

function numberCells(
  { index, unit = "" }: Placed<"number">,
  decimal: Decimal,
  { durationOf }: Conventions,
): SourceReader["read"] {
  return (cell, values, at) => {
    const given = (unit === "s" ? durationOf?.(String(cell)) : undefined) ?? cell;
    if (typeof given === "number") {
      values[at + index] = Number.isFinite(given) ? toSingle(given) : Number.NaN;
      return true;
    }
    const plain = readCell(given);
    const { kind, value } = (plain.kind === CELL.text && readQuantity(given, unit)) || plain;
    values[at + index] = toSingle(numberOfCell(kind, value, decimal));
    return kind !== CELL.text;
  };
}

function dateCells(
  rules: readonly Placed<"date">[],
  order: DateOrder,
  { durationOf, align }: Conventions,
): SourceReader["read"] {
  const longDuration = (text: string): Moment | undefined => {
    const seconds = durationOf?.(text);
    return seconds === undefined ? undefined : { days: Number.NaN, seconds };
  };
  return (given, values, at) => {
    const read = readMoment(String(given), order) ?? longDuration(String(given));
    const moment = read && align ? align(read) : read;
    for (const { index, part } of rules)
      values[at + index] =
        moment === undefined ? Number.NaN : partOf(moment.days, moment.seconds, part, moment.fraction);
    return moment !== undefined || readCell(String(given)).kind < CELL.text;
  };
}

function categoryCells(rules: readonly Placed<"category">[], decimal: Decimal): SourceReader["read"] {
  const places = new Map<string | number, { readonly index: number; readonly value: number }>();
  for (const { index, categories } of rules)
    for (const [value, category] of categories.entries()) {
      places.set(category, { index, value });
      if (typeof category === "string") places.set(categoryKey(category), { index, value });
    }
  // A new file may write a code with the other decimal separator.
  for (const [category, place] of [...places]) {
    const other = String(category).replace(
      /^(\d+)([.,])(\d+)$/,
      (_, whole, mark, rest) => `${whole}${mark === "." ? "," : "."}${rest}`,
    );
    if (typeof category === "string" && !places.has(other)) places.set(other, place);
  }
  const keyOf = (text: string): string | number | undefined => {
    const { kind, value } = readCell(text);
    if (isNumber(kind)) return numberOfCell(kind, value, decimal);
    return kind === CELL.text ? categoryKey(text) : undefined;
  };
  return (given, values, at) => {
    // A code such as `1.10` is listed as text, so the spelling is tried before the number.
    const key = places.has(String(given)) ? String(given) : typeof given === "number" ? given : keyOf(given);
    for (const { index, categories, hasOther } of rules)
      values[at + index] = hasOther && key !== undefined ? categories.length : Number.NaN;
    if (key === undefined) return true;
    const place = places.get(key);
    if (place !== undefined) values[at + place.index] = place.value;
    return place !== undefined;
  };
}
