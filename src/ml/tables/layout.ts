/**
 * The delimiter and the header of a table are found from its first lines. The result does not depend on the file's
 * name, the order of its columns, or how it was saved:
 *
 * - with commas, semicolons, tabs or `|`;
 * - with decimal points or commas, thousands separators, and currency and percent signs;
 * - with title rows, empty rows, trailing delimiters, repeated headers, footnotes or a last row of totals;
 * - with missing values written as nothing, `NA`, `null`, `?`, `-`, `inf`, or any word that pandas reads as missing.
 *
 * Text in a numeric column, mixed decimal separators, an ambiguous `1,234` and a row with too many cells get a message
 * with the line, the value and the fix.
 *
 * @format Table files
 */

import Papa from "papaparse";
import { cleanCell, isNumber, nameKey, readCell } from "./cells.ts";
import { filledCount, isData } from "./header.ts";

/** On a tie the first wins: a file with semicolons may have as many decimal commas on every line. */
export const DELIMITERS = ["\t", ";", "|", ","];
export const SAMPLE_LINES = 200;
export const SAMPLE_LENGTH_MAX = 2_000_000;

export interface Layout {
  readonly delimiter: string;
  /** Records above the header: titles, comments and empty lines. */
  readonly skipped: number;
  /** Null when the first record is data. */
  readonly header: readonly string[] | null;
  /** Distinct by `nameKey`. */
  readonly names: readonly string[];
}

export function sampleOf(text: string): string {
  return text.slice(0, SAMPLE_LENGTH_MAX).split("\n", SAMPLE_LINES).join("\n");
}

/** Undefined when no line has two cells. `hasHeader` is `yes`, `no` or `auto`. */
export function findLayout(text: string, hasHeader: string): Layout | undefined {
  const sample = sampleOf(text);
  const { delimiter, records, width } = DELIMITERS.map((one) => splitSample(sample, one)).reduce(
    (best, next) => (next.agreeing > best.agreeing ? next : best),
  );
  const counts = records.map(filledCount).filter((count) => count >= 2);
  const usual = counts.toSorted((a, b) => a - b)[counts.length >> 1] ?? 2;
  const skipped = records.findIndex((cells, index) => {
    const filled = filledCount(cells);
    if (filled < 2 || (cells[0]?.startsWith("# ") && cells.length !== width)) return false;
    if (filled >= usual) return true;
    if (cells.length < width || 2 * filled <= usual) return false;
    if (hasHeader !== "auto" || !cells.some(isNumeric)) return true;
    // A first row with gaps is not a title, unless a header follows.
    return [index, index + 1].every((at) => isData(records[at] ?? [], records.slice(at + 1)));
  });
  const first = records[skipped];
  if (first === undefined) return undefined;
  const isRow = hasHeader === "auto" ? isData(first, records.slice(skipped + 1)) : hasHeader === "no";
  const header = isRow ? null : first;
  return { delimiter, skipped, header, names: distinctNames(header ?? first.map(() => "")) };
}

/** `width` is the most common number of cells above one, and `agreeing` how many records have it. */
export function splitSample(sample: string, delimiter: string) {
  const records = Papa.parse<string[]>(sample, { delimiter, newline: "\n" }).data.map((cells) =>
    cells.map(cleanCell),
  );
  const tally = new Map<number, number>();
  for (const { length } of records) if (length > 1) tally.set(length, (tally.get(length) ?? 0) + 1);
  const [width = 0, agreeing = 0] = [...tally].sort((a, b) => b[1] - a[1])[0] ?? [];
  return { delimiter, records, width, agreeing };
}

function isNumeric(cell: string): boolean {
  return isNumber(readCell(cell).kind);
}

export function distinctNames(cells: readonly string[]): readonly string[] {
  const taken = new Set<string>();
  return cells.map((cell, index) => {
    const base = nameKey(cell) === "" ? `column_${index + 1}` : cell.replace(/[\s\p{Cc}]+/gu, " ");
    const name = taken.has(nameKey(base)) ? `${base} (column ${index + 1})` : base;
    taken.add(nameKey(name));
    return name;
  });
}
