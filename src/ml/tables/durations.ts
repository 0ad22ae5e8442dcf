/** Durations that the reader of dates and times cannot hold: negative ones, those of 100 hours or more, and stopwatch times. */

import Papa from "papaparse";
import type { ReaderVersion } from "../learning/index.ts";
import { cleanCell } from "./cells.ts";
import { filledCount, isPresent } from "./header.ts";
import type { Layout } from "./layout.ts";
import { TOTAL } from "./read-table.ts";

const DURATION = /^(-?)(\d+):([0-5]\d)(?::([0-5]\d))?$/;
const LONG_DURATION = /(?:^|[,;|\t])[" ]*(?:-\d+|[1-9]\d{2,}):[0-5]\d(?::[0-5]\d)?[" ]*(?=$|[,;|\t])/m;
const WITH_FRACTION = /^(-?)(?:(\d+):(?=[0-5]\d:))?(\d+):([0-5]\d)[.,](\d+)$/;
const ANY_FRACTION = /(?:^|[,;|\t])[" ]*-?\d+(?::[0-5]\d){1,2}[.,]\d/m;
const MINUTES = /^-?\d+:[0-5]\d[.,]\d+$/;
const BARE_SECONDS = /^\d+(?:[.,]\d+)?$/;
const HOUR_SECONDS = 3_600;

/** The seconds of `h:mm` or `h:mm:ss`. */
export function durationOf(cell: string): number | undefined {
  const [, sign, hours, minutes, seconds = 0] = DURATION.exec(cell) ?? [];
  if (hours === undefined) return undefined;
  return (sign === "-" ? -1 : 1) * (3_600 * Number(hours) + 60 * Number(minutes) + Number(seconds));
}

/** Whether it is written as `m:ss.f`. In its column, `1:24` has minutes and seconds too. */
export function startsWithMinutes(cell: string): boolean {
  return MINUTES.test(cell);
}

/** As `durationOf`, and also with a fraction of a second. `hasMinutes` if a cell of the column `startsWithMinutes`. */
export function exactDurationOf(cell: string, hasMinutes: boolean): number | undefined {
  const [, sign, hours = 0, minutes, seconds, digits] = WITH_FRACTION.exec(cell) ?? [];
  if (digits !== undefined)
    return Number(
      `${sign}${HOUR_SECONDS * Number(hours) + 60 * Number(minutes) + Number(seconds)}.${digits}`,
    );
  if (!hasMinutes) return durationOf(cell);
  if (BARE_SECONDS.test(cell)) return Number(cell.replace(",", "."));
  return exactDurationOf(`${cell}.0`, false);
}

/** A quick test that spares most files the parsing. */
export function mayNeedSeconds(text: string): boolean {
  return text.includes(":") && (LONG_DURATION.test(text) || ANY_FRACTION.test(text));
}

/** What the cells of one column show. */
class Tally {
  hasMinutes = false;
  #isLong = false;
  #hasFractions = false;
  #hasHours = false;
  #durations = 0;
  #numbers = 0;
  #others = 0;

  add(cell: string, reader: ReaderVersion): void {
    const seconds = reader < 3 ? durationOf(cell) : exactDurationOf(cell, false);
    if (seconds === undefined) {
      if (BARE_SECONDS.test(cell)) this.#numbers++;
      else if (isPresent(cell)) this.#others++;
      return;
    }
    this.#durations++;
    this.hasMinutes ||= startsWithMinutes(cell);
    this.#isLong ||= /^(-|[1-9]\d\d)/.test(cell);
    this.#hasFractions ||= !Number.isInteger(seconds);
    this.#hasHours ||= seconds >= HOUR_SECONDS;
  }

  /** A column with hours may hold times of day, which keep their hour and minute as inputs. */
  get needsSeconds(): boolean {
    if (this.hasMinutes) return this.#others < this.#durations;
    const strays = this.#numbers + this.#others;
    return this.#hasFractions && !this.#hasHours ? strays < this.#durations : this.#isLong && strays === 0;
  }
}

/** Writes each column of such durations as a quantity in seconds. */
export function withDurationsInSeconds(
  text: string,
  { delimiter, skipped, header, names }: Layout,
  reader: ReaderVersion,
): { readonly text: string; readonly columns: readonly string[] } {
  const format = { delimiter, newline: "\n" } as const;
  const firstRow = skipped + Number(header !== null);
  const tallies = names.map(() => new Tally());
  let [record, isBroken] = [0, false];
  Papa.parse<string[]>(text, {
    ...format,
    step({ data, errors }) {
      isBroken ||= errors.length > 0;
      // A footnote has one cell, and a row of totals is not read.
      if (record++ < firstRow || filledCount(data) < 2 || TOTAL.test(data[0] ?? "")) return;
      for (const [at, raw] of data.entries()) tallies[at]?.add(cleanCell(raw), reader);
    },
  });
  const chosen = isBroken ? [] : tallies.flatMap(({ needsSeconds }, at) => (needsSeconds ? at : []));
  if (chosen.length === 0) return { text, columns: [] };
  const lines: string[] = [];
  Papa.parse<string[]>(text, {
    ...format,
    step({ data }) {
      for (const at of lines.length < firstRow ? [] : chosen) {
        const seconds = exactDurationOf(cleanCell(data[at] ?? ""), tallies[at]?.hasMinutes === true);
        // A fourth decimal keeps 83.456 from being read as thousands.
        if (seconds !== undefined) data[at] = `${String(seconds).replace(/\.\d{3}$/, "$&0")} s`;
      }
      lines.push(Papa.unparse([data], format));
    },
  });
  return { text: lines.join("\n"), columns: names.filter((_, at) => chosen.includes(at)) };
}
