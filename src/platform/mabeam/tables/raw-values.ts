/** Reads single values by the rules of their column, so that a row typed later means what it would have meant in the file. */

import { err, ok, type Result } from "../../../engine/base/index.ts";
import type { RawValue } from "../learning/index.ts";
import { CELL, cleanCell, isNumber, quoted, readCell } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { type Category, numberOfCell } from "./values.ts";

/** Ways to write a missing value that pandas, R and spreadsheets produce. */
const MISSING_SPELLINGS = ["", "NA", "N/A", "<NA>", "#N/A", "NaN", "null", "None", "?", "-"];

/** Text that the file does not have stays as it is. */
export function categoryOf({ column, decimal }: TypedColumn, value: RawValue): Category {
  if (typeof value !== "string") return value;
  const text = cleanCell(value);
  const cell = readCell(text);
  if (isNumber(cell.kind)) return numberOfCell(cell.kind, cell.value, decimal);
  return cell.kind === CELL.text ? (column.wordFor(text) ?? text) : null;
}

/** The value as its column's type has it; text in a numeric column is an error. */
export function readValue(typed: TypedColumn, value: RawValue): Result<Category> {
  const read = categoryOf(typed, value);
  if (typed.type !== "number" || typeof read !== "string") return ok(read);
  return err(`${quoted(typed.column.name)} needs a number, or nothing if it is missing; got ${quoted(read)}`);
}

/** The texts of the file and their usual variants, for consumers that can only compare texts exactly. */
export function spellingsOf(
  typed: TypedColumn,
  indices: ReadonlyMap<Category, number>,
): readonly (readonly [text: string, index: number])[] {
  const numbers = [...indices.keys()].filter((category) => typeof category === "number");
  const spellings = new Map<string, number>();
  for (const text of [...typed.column.spellings(), ...MISSING_SPELLINGS]) {
    const index = indices.get(categoryOf(typed, text));
    if (index === undefined) continue;
    const lower = text.toLowerCase();
    for (const variant of [text, lower, text.toUpperCase(), lower.charAt(0).toUpperCase() + lower.slice(1)])
      if (indices.get(categoryOf(typed, variant)) === index) spellings.set(variant, index);
  }
  for (const number of numbers)
    for (const text of Number.isInteger(number) ? [`${number}`, `${number}.0`] : [`${number}`])
      if (!spellings.has(text)) spellings.set(text, indices.get(number) as number);
  return [...spellings];
}
