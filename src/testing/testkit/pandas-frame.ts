/**
 * What `pandas.read_csv` makes of a file, for tests without pandas. `mlflow.long.test.ts` compares it with pandas, and
 * records the frame of one file for the normal suite.
 */

import Papa from "papaparse";
import { PANDAS_MISSING } from "./messy-tables.ts";

/** Null is NaN. */
export type PandasCell = string | number | boolean | null;

export interface Frame {
  readonly names: readonly string[];
  readonly columns: readonly (readonly PandasCell[])[];
}

const FLOAT = /^([ \t]*[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?[ \t]*|[+-]?inf(inity)?)$/i;

export function readCsv(csv: string, delimiter = ","): Frame {
  const [header = [], ...rows] = Papa.parse<string[]>(csv, { delimiter, skipEmptyLines: true }).data;
  const names: string[] = [];
  for (const [i, name] of header.entries()) {
    let unique = name === "" ? `Unnamed: ${i}` : name;
    for (let copy = 1; names.includes(unique) || (copy > 1 && header.includes(unique)); copy++)
      unique = `${name}.${copy}`;
    names.push(unique);
  }
  return { names, columns: header.map((_, i) => converted(rows.map((row) => row[i] ?? ""))) };
}

function converted(texts: readonly string[]): readonly PandasCell[] {
  const cells = texts.map((text) => (PANDAS_MISSING.includes(text) ? null : text));
  const all = (pattern: RegExp): boolean => cells.every((cell) => cell === null || pattern.test(cell));
  if (all(FLOAT))
    return cells.map((cell) => (cell === null ? null : Number(cell.replace(/inf.*/i, "Infinity"))));
  return all(/^(true|false)$/i) ? cells.map((cell) => (cell === null ? null : /^t/i.test(cell))) : cells;
}

/** A cell that `frameJson` writes so that Python reads a float, not an int. */
export function wholeFloat(value: number): PandasCell {
  return `\0${value}.0`;
}

/** JSON has no infinity, but its readers take a number that overflows for one. */
export function frameJson(frame: unknown): string {
  const marked = JSON.stringify(frame, (_, value) =>
    typeof value === "number" && Math.abs(value) === Number.POSITIVE_INFINITY
      ? `\0${Math.sign(value)}e999`
      : value,
  );
  return marked.replace(/"\\u0000(-?1e999|\d+\.0)"/g, "$1");
}
