/** Reads single values by the rules of their column, so that a row typed later means what it would have meant in the file. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { MAGNITUDE_MAX, type RawValue } from "../learning/index.ts";
import { CELL, cleanCell, isNumber, quoted, readCell } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { partOf, readMoment } from "./dates.ts";
import type { Input } from "./inputs.ts";
import { readQuantity } from "./quantities.ts";
import { type Category, numberOfCell } from "./values.ts";

/** Text that the file does not have stays as it is. */
export function categoryOf({ column, decimal }: TypedColumn, value: RawValue): Category {
  const text = cleanCell(String(value));
  if (column.codes.has(text)) return text;
  if (typeof value !== "string") return value !== null && Math.abs(value) <= MAGNITUDE_MAX ? value : null;
  const cell = readCell(text);
  if (isNumber(cell.kind)) return numberOfCell(cell.kind, cell.value, decimal);
  return cell.kind === CELL.text ? (column.wordFor(text) ?? text) : null;
}

/** The value as its column's type has it; text in a numeric column is an error. */
export function readValue(typed: Input, value: RawValue | boolean): Result<Category> {
  const converted = typeof value === "string" ? convert(typed, cleanCell(value)) : undefined;
  if (converted !== undefined) return ok(Number.isNaN(converted) ? null : converted);
  const read = typeof value === "boolean" ? readBoolean(typed, value) : categoryOf(typed, value);
  if (typed.type !== "number" || typeof read !== "string") return ok(read);
  return err(`${quoted(typed.name)} needs a number, or nothing if it is missing; got ${quoted(read)}`);
}

/** A date as the input's part of it, or a quantity in the column's unit. */
function convert({ dates, part, unit, decimal }: Input, text: string): number | undefined {
  const moment = dates && readMoment(text, dates.order);
  if (moment !== undefined && part !== undefined)
    return partOf(moment.days, moment.seconds, part, moment.fraction);
  const cell = unit === undefined ? undefined : readQuantity(text, unit);
  return cell && numberOfCell(cell.kind, cell.value, decimal);
}

/** The pairs of values, false first, that a file may use for a boolean. */
const BOOLEAN_WORDS = [
  ["false", "true"],
  ["no", "yes"],
] as const;

/** As the column writes it: as a word, or as 0 and 1. In any other column it is the text "true" or "false". */
export function readBoolean({ column }: TypedColumn, value: boolean): Category {
  const words = BOOLEAN_WORDS.find((pair) => pair.some((word) => column.wordFor(word) !== undefined));
  const word = words?.[Number(value)];
  if (word !== undefined) return column.wordFor(word) ?? word;
  const isBit = (one: number, row: number): boolean =>
    one === 0 || one === 1 || !isNumber(column.kinds[row] as number);
  return column.words.length === 0 && column.values.every(isBit) ? Number(value) : String(value);
}
