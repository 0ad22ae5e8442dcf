/**
 * **Dates, durations and units** are read as numbers.
 *
 * | in the file | read as |
 * |---|---|
 * | `2024-03-09T17:05`, `3/9/24 5:05 PM`, `09.03.2024`, `9 Mar 2024`, `20240309`, `17:05` | Year, month, day, weekday, hour, minute and day number, as far as these vary. Time zones are ignored. |
 * | `2024-03-09 17:05:21.25`, `17:05:21.25` | Also the second of the day, with its fraction to 0.01 s or better. |
 * | `1:23.45`, `00:00:10.57`, `120:15`, `-0:30` | Seconds, also as the target. This applies to a column of minutes and seconds with fractions, and to one with a duration that is negative or reaches 100 hours. |
 * | `01/02/2024` | A date whose order the column's other dates settle. If none does, a note says what was assumed. |
 * | `€95.5M`, `12k`, `110.3 m2`, `500 g` beside `2 kg` | Numbers in the column's most frequent unit, also as the target. `5m` is five million only among amounts. |
 * | numbers among a word such as `unknown` | Numbers with missing values, if over a fifth of the cells are such words. Rarer text is refused as a mistake. |
 *
 * @format Preprocessing
 */

import type { DateOrder } from "../learning/index.ts";
import { CELL, nameKey, quoted } from "./cells.ts";
import type { Column } from "./column.ts";
import type { Correction, TypedColumn } from "./column-types.ts";
import { orderText } from "./dates.ts";
import { datesOf, MARKED_VALUES_MIN, MARKERS_MAX, partName, quantitiesOf } from "./text-columns.ts";
import { distinctNumbers, numberReader } from "./values.ts";

/** Types a column as if the user had said that it holds numbers. */
type NumberTyper = (column: Column) => TypedColumn;

export function readFormattedType(
  typed: TypedColumn,
  correction: Correction | undefined,
  asNumbers: NumberTyper,
): TypedColumn {
  if (correction === "category" || correction === "ignore") return typed;
  if (correction === "date") return asDates(typed) ?? notDates(typed);
  if (correction === "dmy" || correction === "mdy") return asDates(typed, correction) ?? notDates(typed);
  const isForced = correction === "number";
  if (isForced && typed.column.words.length === 0) return typed;
  return asDates(typed) ?? asQuantities(typed, isForced, asNumbers) ?? withMarkers(typed, asNumbers) ?? typed;
}

function asDates(typed: TypedColumn, order?: DateOrder): TypedColumn | undefined {
  const dates = typed.isTarget ? undefined : datesOf(typed.column, order);
  if (dates === undefined) return undefined;
  const { name } = typed.column;
  const { parts, hasDays, doubtful, unreadable, stray } = dates;
  const other = dates.order === "dmy" ? "mdy" : "dmy";
  const notes = [
    `${name} is read as ${hasDays ? "a date" : "a time"}: ${parts.map((part) => partName(part, hasDays)).join(", ")}.`,
    doubtful !== undefined &&
      `${name} does not show what ${quoted(doubtful)} means, and is read with ${orderText(dates.order)}; --types ${nameKey(name)}:${other} reads it with ${orderText(other)}.`,
    stray !== undefined && strayNote(name, unreadable, "dates", stray),
  ].filter((note) => note !== false);
  return {
    ...typed,
    detected: "number",
    type: "number",
    reason: undefined,
    problem: undefined,
    dates,
    notes,
  };
}

function notDates(typed: TypedColumn): TypedColumn {
  const why = typed.isTarget
    ? "is the target, which cannot be a date"
    : "has too few dates that can be read and differ";
  return { ...typed, problem: `column ${quoted(typed.column.name)} ${why}; set another type` };
}

function asQuantities(
  given: TypedColumn,
  isForced: boolean,
  asNumbers: NumberTyper,
): TypedColumn | undefined {
  const quantities = quantitiesOf(given.column, isForced);
  if (quantities === undefined) return undefined;
  const { column, unit } = quantities;
  const typed = asNumbers(column);
  // Classes such as "36 months" keep their names, and identifiers such as "1001A" stay out.
  const isSettled = typed.isTarget
    ? typed.detected === "category"
    : typed.detected === "ignore" && column.words.length === 0;
  if (isSettled && !isForced) return undefined;
  const stray = column.examples[CELL.text]?.text;
  const notes = [
    `${column.name} is read as ${unit === "" ? "an amount, with K for thousands and M for millions" : `a number in ${unit}`}.`,
    ...(stray === undefined ? [] : [strayNote(column.name, column.count(CELL.text), "numbers", stray)]),
  ];
  return { ...typed, detected: "number", unit, notes };
}

/** A word that fills much of a column is no typing mistake, so it needs no decision of the user. */
function withMarkers(
  { column, type, decimal, isTarget, reason }: TypedColumn,
  asNumbers: NumberTyper,
): TypedColumn | undefined {
  if (isTarget || reason === "identifier") return undefined;
  const [marker] = column.words;
  if (type === "number" || marker === undefined || column.words.length > MARKERS_MAX) return undefined;
  if (distinctNumbers(column, numberReader(column, decimal), MARKED_VALUES_MIN).size < MARKED_VALUES_MIN)
    return undefined;
  const notes = [strayNote(column.name, column.count(CELL.text), "numbers", marker)];
  return { ...asNumbers(column), detected: "number", notes };
}

function strayNote(name: string, count: number, kind: string, example: string): string {
  return `Cells of ${name} that are not ${kind} count as missing: ${count}${example && `, such as ${quoted(example)}`}.`;
}
