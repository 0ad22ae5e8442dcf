/** A column's cells as numbers or as categories, once its decimal separator is settled. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { CELL, categoryKey, isNumber, quoted } from "./cells.ts";
import type { Column } from "./column.ts";
import type { Table } from "./read-table.ts";

export type Decimal = "point" | "comma";

/** The separator that these columns show beyond doubt; undefined when they show none or both. */
function evidenceOf(columns: readonly Column[]): Decimal | undefined {
  const hasPoint = columns.some((column) => column.count(CELL.decimalPoint) > 0);
  const hasComma = columns.some((column) => column.count(CELL.decimalComma) > 0);
  if (hasPoint === hasComma) return undefined;
  return hasPoint ? "point" : "comma";
}

/** What `1.234` and `1,234` mean here: by the user's choice, else the column's other values, else the file's. */
export function decimalOf(table: Table, column: Column, chosen: string): Result<Decimal> {
  const { examples, name } = column;
  const [point, comma] = [examples[CELL.decimalPoint], examples[CELL.decimalComma]];
  if (point !== undefined && comma !== undefined)
    return err(
      `column ${quoted(name)} has ${quoted(point.text)} in line ${point.line} but ${quoted(comma.text)} in line ${comma.line}; use one decimal separator`,
    );
  if (chosen === "point" || chosen === "comma") return ok(chosen);
  const numeric = table.columns.filter((other) => 2 * other.count(CELL.text) < table.rows);
  const shown = evidenceOf([column]) ?? evidenceOf(numeric);
  // Semicolons are the delimiter where the comma is the decimal separator.
  const doubtful =
    examples[CELL.ambiguousComma] ?? (table.delimiter === ";" ? examples[CELL.ambiguousPoint] : undefined);
  if (shown !== undefined || doubtful === undefined) return ok(shown ?? "point");
  return err(
    `line ${doubtful.line}, column ${quoted(name)}: ${quoted(doubtful.text)} can have a decimal or a thousands separator; choose the decimal separator (--decimal point or --decimal comma)`,
  );
}

/** The number in a row; NaN for a missing value or text. */
export function numberReader({ kinds, values }: Column, decimal: Decimal): (row: number) => number {
  return (row) => numberOfCell(kinds[row] as number, values[row] as number, decimal);
}

export function numberOfCell(kind: number, value: number, decimal: Decimal): number {
  if (!isNumber(kind)) return Number.NaN;
  return kind === (decimal === "point" ? CELL.ambiguousPoint : CELL.ambiguousComma) ? value / 1_000 : value;
}

/** A number, a text in its first spelling, or null for a missing value. */
export type Category = number | string | null;

/** Stands for the texts that a column had no room to list. */
export const UNLISTED_WORD = "(other)";

export function categoryReader(column: Column, decimal: Decimal): (row: number) => Category {
  const { kinds, values, words } = column;
  const numberAt = numberReader(column, decimal);
  return (row) => {
    const kind = kinds[row] as number;
    if (isNumber(kind)) return numberAt(row);
    return kind === CELL.text ? (words[values[row] as number] ?? UNLISTED_WORD) : null;
  };
}

/** Numbers in ascending order, then texts whatever their case. */
export function compareCategories(a: Category, b: Category): number {
  if (typeof a === "number" && typeof b === "number") return a - b;
  if (typeof a !== typeof b) return typeof a === "number" ? -1 : 1;
  return categoryKey(String(a)) < categoryKey(String(b)) ? -1 : 1;
}

const SINGLE_MAX = 3.4e38;

/** Stays finite in single precision. NaN stays NaN. */
export function toSingle(value: number): number {
  return Math.max(-SINGLE_MAX, Math.min(SINGLE_MAX, value));
}

export function distinctNumbers(
  column: Column,
  numberAt: (row: number) => number,
  sizeMax: number,
): Set<number> {
  const distinct = new Set<number>();
  for (let row = 0; row < column.length && distinct.size < sizeMax; row++) {
    const value = numberAt(row);
    if (!Number.isNaN(value)) distinct.add(value);
  }
  return distinct;
}
