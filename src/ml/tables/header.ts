/**
 * A table's first row is its header, unless it looks like the rows below it. The columns are then named `column_1`,
 * `column_2` and so on, with a note. It is a header after all if `--target` names one of its cells that no row below
 * repeats. Letter case, spaces and punctuation in a column's name do not matter.
 *
 * @format Table files #4
 */

import { CELL, categoryKey, isNumber, readCell } from "./cells.ts";
import { readMoment } from "./dates.ts";
import { splitQuantity } from "./quantities.ts";

/** With this share of figures, a column holds figures. */
export const FIGURES_SHARE = 0.8;
/** So many numbers hardly count up by chance. */
const POSITIONS_MIN = 3;

export function filledCount(cells: readonly string[]): number {
  return cells.filter((cell) => cell !== "").length;
}

/** `below` are the next records. */
export function isData(first: readonly string[], below: readonly (readonly string[])[]): boolean {
  const numbers = first.map(readCell).filter(({ kind }) => isNumber(kind));
  // Years and column positions count up.
  const countsUp = numbers.every(
    ({ kind, value }, i) => kind === CELL.plain && value - i === numbers[0]?.value,
  );
  const isMostlyNumbers = 2 * numbers.length >= filledCount(first);
  if (isMostlyNumbers && !(countsUp && numbers.length > 1)) return true;
  if (countsUp && numbers.length >= POSITIONS_MIN) return false;
  // Files that were joined repeat their header.
  const isRepeat = (cells: readonly string[]): boolean => cells.every((cell, i) => cell === first[i]);
  const rows = below.filter((cells) => filledCount(cells) >= 2 && !isRepeat(cells));
  const evidence = first.map((cell, i) =>
    evidenceOf(cell, rows.map((cells) => cells[i] ?? "").filter(isPresent)),
  );
  const count = (kind: Evidence): number => evidence.filter((one) => one === kind).length;
  if (count("name") > 0 || (isMostlyNumbers && count("category") === 0)) return false;
  return (
    (count("figure") > 0 || count("category") > 1) && count("figure") + count("category") > count("stranger")
  );
}

/**
 * A `name` is text above figures. A `figure` or a `category` is like the cells below it, and a `stranger` is unlike
 * them, as a name or a rare value would be.
 */
type Evidence = "name" | "figure" | "category" | "stranger" | undefined;

function evidenceOf(cell: string, column: readonly string[]): Evidence {
  if (!isPresent(cell) || column.length === 0) return undefined;
  if (column.filter(isFigure).length >= FIGURES_SHARE * column.length)
    return !isFigure(cell) ? "name" : isWrittenAlike(cell, column) ? "figure" : "stranger";
  // Letter case tells the name `smoker` from the value `Smoker`.
  if (column.includes(cell)) return "category";
  return 2 * new Set(column.map(categoryKey)).size <= column.length ? "stranger" : undefined;
}

export function isPresent(cell: string): boolean {
  return readCell(cell).kind >= CELL.text;
}

/** A number, a date or a quantity. */
export function isFigure(cell: string): boolean {
  if (!/\d/.test(cell)) return false;
  const isDate = (readMoment(cell, "dmy") ?? readMoment(cell, "mdy")) !== undefined;
  return isNumber(readCell(cell).kind) || isDate || splitQuantity(cell) !== undefined;
}

/** Keeps a heading such as `2020` or `1st` apart from the figures below it. */
function isWrittenAlike(cell: string, column: readonly string[]): boolean {
  const hasLetters = (text: string): boolean => /\p{L}/u.test(text);
  if (/^(19|20)\d\d$/.test(cell))
    return column.filter((one) => /^(19|20)\d\d$/.test(one)).length > column.length / 2;
  const isDate = (text: string): boolean => /\d[-/.]\d+[-/.]\d|\d{4}-\d/.test(text);
  return column.some(
    (one) =>
      Math.abs(one.length - cell.length) <= 1 &&
      hasLetters(one) === hasLetters(cell) &&
      isDate(one) === isDate(cell),
  );
}
