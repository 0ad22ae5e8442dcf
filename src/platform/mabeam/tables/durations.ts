/** Durations that the reader of dates and times cannot hold: negative ones, and those of 100 hours or more. */

import Papa from "papaparse";
import { cleanCell } from "./cells.ts";
import { filledCount, isPresent } from "./header.ts";
import type { Layout } from "./layout.ts";
import { TOTAL } from "./read-table.ts";

const DURATION = /^(-?)(\d+):([0-5]\d)(?::([0-5]\d))?$/;
const LONG_DURATION = /(?:^|[,;|\t])[" ]*(?:-\d+|[1-9]\d{2,}):[0-5]\d(?::[0-5]\d)?[" ]*(?=$|[,;|\t])/m;

/** The seconds of `h:mm` or `h:mm:ss`. */
export function durationOf(cell: string): number | undefined {
  const [, sign, hours, minutes, seconds = 0] = DURATION.exec(cell) ?? [];
  if (hours === undefined) return undefined;
  return (sign === "-" ? -1 : 1) * (3_600 * Number(hours) + 60 * Number(minutes) + Number(seconds));
}

export function hasLongDurations(text: string): boolean {
  return text.includes(":") && LONG_DURATION.test(text);
}

/** Writes each column that has such a duration, and nothing but durations, as a quantity in seconds. */
export function withDurationsInSeconds(
  text: string,
  { delimiter, skipped, header, names }: Layout,
): { readonly text: string; readonly columns: readonly string[] } {
  const format = { delimiter, newline: "\n" } as const;
  const firstRow = skipped + Number(header !== null);
  const [long, other] = [new Set<number>(), new Set<number>()];
  let [record, isBroken] = [0, false];
  Papa.parse<string[]>(text, {
    ...format,
    step({ data, errors }) {
      isBroken ||= errors.length > 0;
      // A footnote has one cell, and a row of totals is not read.
      if (record++ < firstRow || filledCount(data) < 2 || TOTAL.test(data[0] ?? "")) return;
      for (const [at, raw] of data.entries()) {
        const cell = other.has(at) ? "" : cleanCell(raw);
        if (hasLongDurations(cell)) long.add(at);
        if (cell !== "" && !DURATION.test(cell) && isPresent(cell)) other.add(at);
      }
    },
  });
  const chosen = isBroken ? [] : [...long].filter((at) => !other.has(at));
  if (chosen.length === 0) return { text, columns: [] };
  const lines: string[] = [];
  Papa.parse<string[]>(text, {
    ...format,
    step({ data }) {
      for (const at of lines.length < firstRow ? [] : chosen) {
        const seconds = durationOf(cleanCell(data[at] ?? ""));
        if (seconds !== undefined) data[at] = `${seconds} s`;
      }
      lines.push(Papa.unparse([data], format));
    },
  });
  return { text: lines.join("\n"), columns: names.filter((_, at) => chosen.includes(at)) };
}
