/** Finds the columns of text that hold dates or quantities, and reads them again as such. */

import type { DateOrder, DatePart } from "../learning/index.ts";
import { CELL, type Cell, isNumber } from "./cells.ts";
import { Column } from "./column.ts";
import { type Moment, orderOf, partOf, readMoment } from "./dates.ts";
import { isKnownUnit, readQuantity, unitOf } from "./quantities.ts";

/** With this share of readable cells, the others are more likely mistakes than categories. */
const READABLE_SHARE = 0.9;
/** So many distinct texts decide whether a whole column is worth reading again. */
const SAMPLE_WORDS = 200;
/** So few words among so many distinct figures, such as `unknown`, stand for missing values. */
export const MARKERS_MAX = 3;
export const MARKED_VALUES_MIN = 20;
const PARTS: readonly DatePart[] = ["year", "month", "day", "weekday", "hour", "minute", "day number"];

export interface Dates {
  /** The fields of a `Moment` for each row; both are NaN for a missing value. */
  readonly days: Float32Array;
  readonly seconds: Float32Array;
  /** Undefined if no row has one. */
  readonly fractions: Float64Array | undefined;
  readonly order: DateOrder;
  /** A date that can be read both ways, if neither the column nor the user settled the order. */
  readonly doubtful: string | undefined;
  /** Those that vary. */
  readonly parts: readonly DatePart[];
  readonly hasDays: boolean;
  /** Cells that are not dates, and the first of them. */
  readonly unreadable: number;
  readonly stray: string | undefined;
}

/** Calls `read` once for each listed word, and returns a reader that must be given the text rows in order. */
function textReader<T>(column: Column, read: (text: string) => T): (row: number) => readonly [string, T] {
  const listed = column.words.map((word) => [word, read(word)] as const);
  const unlisted = column.unlistedTexts();
  return (row) => {
    const known = listed[column.values[row] as number];
    if (known !== undefined) return known;
    const text = unlisted.next().value ?? "";
    return [text, read(text)];
  };
}

/** Whole numbers such as 20240131 count as dates too. */
export function datesOf(column: Column, chosen: DateOrder | undefined): Dates | undefined {
  const { length, kinds, values, words } = column;
  const isDate = (text: string): boolean =>
    (readMoment(text, "dmy") ?? readMoment(text, "mdy")) !== undefined;
  const sample = words.length > 0 ? words.slice(0, SAMPLE_WORDS) : [column.examples[CELL.plain]?.text ?? ""];
  if (2 * sample.filter(isDate).length < sample.length) return undefined;
  const { order, doubtful } =
    chosen === undefined ? orderOf(column.texts()) : { order: chosen, doubtful: undefined };
  const textAt = textReader(column, (text) => readMoment(text, order));
  const [days, seconds] = [
    new Float32Array(length).fill(Number.NaN),
    new Float32Array(length).fill(Number.NaN),
  ];
  let [readable, unreadable] = [0, 0];
  let stray: string | undefined;
  let fractions: Float64Array | undefined;
  for (let row = 0; row < length; row++) {
    const kind = kinds[row] as number;
    if (kind < CELL.text) continue;
    const [text, moment]: readonly [string, Moment | undefined] =
      kind === CELL.text ? textAt(row) : [String(values[row]), readMoment(String(values[row]), order)];
    if (moment === undefined) {
      if (words.length === 0) return undefined;
      unreadable++;
      stray ??= text;
      continue;
    }
    readable++;
    days[row] = moment.days;
    seconds[row] = moment.seconds;
    if (!moment.fraction) continue;
    fractions ??= new Float64Array(length);
    fractions[row] = moment.fraction;
  }
  if (readable < READABLE_SHARE * (readable + unreadable)) return undefined;
  const parts = PARTS.filter((part) => varies(length, partReader({ days, seconds, fractions }, part)));
  const hasDays = days.some((day) => !Number.isNaN(day));
  // In single precision, the day number of a date resolves only about three minutes.
  const secondAt = partReader({ days, seconds, fractions }, "second of day");
  if ((hasDays || fractions !== undefined) && varies(length, (row) => secondAt(row) % 60))
    parts.push("second of day");
  return parts.length === 0
    ? undefined
    : { days, seconds, fractions, order, doubtful, parts, hasDays, unreadable, stray };
}

export function partReader(
  { days, seconds, fractions }: Pick<Dates, "days" | "seconds" | "fractions">,
  part: DatePart,
): (row: number) => number {
  return (row) => partOf(days[row] as number, seconds[row] as number, part, fractions?.[row]);
}

function varies(length: number, numberAt: (row: number) => number): boolean {
  let first = Number.NaN;
  for (let row = 0; row < length; row++) {
    const value = numberAt(row);
    if (Number.isNaN(first)) first = value;
    else if (value !== first && !Number.isNaN(value)) return true;
  }
  return false;
}

export interface Quantities {
  /** With numbers in place of the quantities. */
  readonly column: Column;
  readonly unit: string;
}

/** `isForced` when the user has said that the column holds numbers. */
export function quantitiesOf(given: Column, isForced: boolean): Quantities | undefined {
  const { length, kinds, values, words } = given;
  const unit = unitOf(words);
  if (unit === undefined) return undefined;
  const sample = words.slice(0, SAMPLE_WORDS);
  const isPlausible = 2 * sample.filter((word) => readQuantity(word, unit)).length >= sample.length;
  const texts = given.count(CELL.text);
  const numbers = given.counts.reduce((sum, count, kind) => sum + (isNumber(kind) ? count : 0), 0);
  // Among bare numbers, an unknown suffix is a typing mistake or part of a code, as in house number 12a.
  if ((!isPlausible && !isForced) || (numbers > texts && !isKnownUnit(unit))) return undefined;
  const column = new Column(given.name, length);
  const textAt = textReader(given, (text) => readQuantity(text, unit));
  for (let row = 0; row < length; row++) {
    const kind = kinds[row] as Cell["kind"];
    const { line = 0, text: example = "" } = given.examples[kind] ?? {};
    const [text, cell] = kind === CELL.text ? textAt(row) : [example, undefined];
    column.push(cell ?? { kind, value: values[row] as number }, text, line);
  }
  const isReadable = column.count(CELL.text) <= (1 - READABLE_SHARE) * (texts + numbers);
  const hasMarkers = column.words.length <= MARKERS_MAX && words.length >= MARKED_VALUES_MIN;
  return isReadable || hasMarkers || isForced ? { column, unit } : undefined;
}

export function partName(part: DatePart, hasDays: boolean): string {
  return part === "day number" && !hasDays ? "time" : part;
}
