/** Finds the delimiter and the header of a table from its first lines. */

import Papa from "papaparse";
import { CELL, cleanCell, isNumber, nameKey, readCell } from "./cells.ts";

/** On a tie the first wins: a file with semicolons may have as many decimal commas on every line. */
const DELIMITERS = ["\t", ";", "|", ","];
const SAMPLE_LINES = 200;
const SAMPLE_LENGTH_MAX = 2_000_000;

export interface Layout {
  readonly delimiter: string;
  /** Records above the header: titles, comments and empty lines. */
  readonly skipped: number;
  /** Null when the first record is data. */
  readonly header: readonly string[] | null;
  /** Distinct by `nameKey`. */
  readonly names: readonly string[];
}

/** Undefined when no line has two cells. */
export function findLayout(text: string): Layout | undefined {
  const sample = text.slice(0, SAMPLE_LENGTH_MAX).split("\n", SAMPLE_LINES).join("\n");
  const { delimiter, records, width } = DELIMITERS.map((one) => splitSample(sample, one)).reduce(
    (best, next) => (next.agreeing > best.agreeing ? next : best),
  );
  const counts = records.map(filledCount).filter((count) => count >= 2);
  const usual = counts.toSorted((a, b) => a - b)[counts.length >> 1] ?? 2;
  const skipped = records.findIndex((cells) => {
    const filled = filledCount(cells);
    if (filled < 2 || (cells[0]?.startsWith("# ") && cells.length !== width)) return false;
    return filled >= usual || (cells.length >= width && 2 * filled > usual && !cells.some(isNumeric));
  });
  const first = records[skipped];
  if (first === undefined) return undefined;
  const header = isData(first) ? null : first;
  return { delimiter, skipped, header, names: distinctNames(header ?? first.map(() => "")) };
}

/** `width` is the most common number of cells above one, and `agreeing` how many records have it. */
function splitSample(sample: string, delimiter: string) {
  const records = Papa.parse<string[]>(sample, { delimiter, newline: "\n" }).data.map((cells) =>
    cells.map(cleanCell),
  );
  const tally = new Map<number, number>();
  for (const { length } of records) if (length > 1) tally.set(length, (tally.get(length) ?? 0) + 1);
  const [width = 0, agreeing = 0] = [...tally].sort((a, b) => b[1] - a[1])[0] ?? [];
  return { delimiter, records, width, agreeing };
}

function filledCount(cells: readonly string[]): number {
  return cells.filter((cell) => cell !== "").length;
}

function isNumeric(cell: string): boolean {
  return isNumber(readCell(cell).kind);
}

/** Mostly numbers, unless they count up as years or column positions do. */
function isData(cells: readonly string[]): boolean {
  const numbers = cells.map(readCell).filter(({ kind }) => isNumber(kind));
  const countsUp = numbers.every(
    ({ kind, value }, i) => kind === CELL.plain && value - i === numbers[0]?.value,
  );
  return 2 * numbers.length >= filledCount(cells) && !(countsUp && numbers.length > 1);
}

function distinctNames(cells: readonly string[]): readonly string[] {
  const taken = new Set<string>();
  return cells.map((cell, index) => {
    const base = nameKey(cell) === "" ? `column_${index + 1}` : cell.replace(/[\s\p{Cc}]+/gu, " ");
    const name = taken.has(nameKey(base)) ? `${base} (column ${index + 1})` : base;
    taken.add(nameKey(name));
    return name;
  });
}
