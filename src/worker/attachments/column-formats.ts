/**
 * Writes a sheet's numbers as text. The formats say what kind of value a column has.
 *
 * Invariants: no format discards a part of a stored value, and all rows of a column have one scale.
 */

import { DAY_MS, FALSE_LEAP_DAY, type FormatKind, numberText, SECOND_MS } from "./number-formats.ts";
import type { Grid } from "./sheet-text.ts";

/** From this serial number on, which is in 1927, a value in a time format is a timestamp and not a duration. */
const TIMESTAMP_MIN = 10_000;
const DAY_MINUTES = 1_440;

/** The columns that are read otherwise than they look. */
export interface FormatFindings {
  /** Their formats have several scales. */
  readonly mixed: readonly number[];
  /** Their format hides a date, a time of day or whole days. */
  readonly hiding: readonly number[];
}

/** Replaces each number by its text. `kinds` has a gap for a plain number. Cells above `firstRow` keep their own format. */
export function applyFormats(
  grid: Grid,
  kinds: readonly (readonly FormatKind[])[],
  is1904: boolean,
  firstRow: number,
): FormatFindings {
  const mixed: number[] = [];
  const hiding: number[] = [];
  for (let column = 0; column < (grid[0]?.length ?? 0); column++) {
    const kindAt = (row: number): FormatKind => kinds[row]?.[column] ?? "number";
    const values: number[] = [];
    const counts = new Map<FormatKind, number>();
    for (const [row, cells] of grid.entries()) {
      const value = cells[column];
      if (typeof value !== "number" || row < firstRow) continue;
      values.push(value);
      counts.set(kindAt(row), (counts.get(kindAt(row)) ?? 0) + 1);
    }
    const shown = usualKind(counts, values.length);
    const kind = losslessKind(shown, values);
    const stepMs = scaleOf(kind) === "days" && areWholeMinutes(values) ? SECOND_MS : 1;
    const hadTexts = kind === "percent" && parseNumberTexts(grid.slice(firstRow), column);
    if (hadTexts || [...counts.keys()].some((one) => scaleOf(one) !== scaleOf(shown))) mixed.push(column);
    const isHidden = (value: number): boolean =>
      numberText(value, shown, is1904, stepMs) !== numberText(value, kind, is1904, stepMs);
    if (kind !== shown && values.some(isHidden)) hiding.push(column);
    for (const [row, cells] of grid.entries()) {
      const [value, own] = [cells[column], kindAt(row)];
      if (typeof value !== "number") continue;
      // An 8 with a quoted percent sign and a 0.08 in the percent format are both 8%.
      const keepsOwn = row < firstRow || (own.startsWith("percent") && kind.startsWith("percent"));
      cells[column] = numberText(value, keepsOwn ? own : kind, is1904, stepMs);
    }
  }
  return { mixed, hiding };
}

/** A number that is stored as text must share its column's scale. Returns whether there was one. */
function parseNumberTexts(rows: Grid, column: number): boolean {
  const found = rows.filter(
    (cells) => typeof cells[column] === "string" && /^\s*-?\d*[.,]?\d+\s*$/.test(cells[column]),
  );
  for (const cells of found) cells[column] = Number(String(cells[column]).replace(",", "."));
  return found.length > 0;
}

function scaleOf(kind: FormatKind): "plain" | "percent" | "days" {
  if (kind === "number" || kind === "percentSign") return "plain";
  return kind === "percent" ? kind : "days";
}

/** The most frequent format, unless most cells have none. */
function usualKind(counts: ReadonlyMap<FormatKind, number>, total: number): FormatKind {
  if (2 * (counts.get("number") ?? 0) > total) return "number";
  return [...counts].filter(([kind]) => kind !== "number").sort((a, b) => b[1] - a[1])[0]?.[0] ?? "number";
}

function losslessKind(shown: FormatKind, values: readonly number[]): FormatKind {
  if (scaleOf(shown) !== "days" || shown === "duration" || shown === "elapsedSeconds") return shown;
  if (shown === "date" && values.every(Number.isInteger)) return shown;
  if (values.some((value) => value >= TIMESTAMP_MIN)) return "dateTime";
  if (shown === "seconds") return shown;
  // A format such as `d:hh:mm` counts days, and does not mean January 1900.
  return shown === "time" || values.some((value) => value >= 0 && value < FALSE_LEAP_DAY)
    ? "duration"
    : "dateTime";
}

/** A series that was filled down drifts by milliseconds, which must not turn 03:00 into 02:59:59.995. */
function areWholeMinutes(values: readonly number[]): boolean {
  const minuteOf = (value = 0): number => Math.round(value * DAY_MINUTES);
  return (
    values.every((value) => Math.round(value * (DAY_MS / SECOND_MS)) % 60 === 0) &&
    values.some((value) => minuteOf(value) !== minuteOf(values[0]))
  );
}
