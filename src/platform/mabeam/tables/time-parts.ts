/** A sheet's CSV holds only what the formats show, so a new file may have fewer or more parts of a time than training had. */

import { pluralize } from "../../../engine/base/index.ts";
import type { ColumnRange, DatePart, FrameSchema } from "../learning/index.ts";
import { quoted } from "./cells.ts";
import { type Moment, readMoment } from "./dates.ts";
import { exactDurationOf } from "./durations.ts";

const DAY_SECONDS = 86_400;
/** The day number of a time without a date stays below 100 hours. */
const CLOCK_DAYS_MAX = 5;
/** Fewer rows may all be below 24 hours by chance. */
const WRAPPED_ROWS_MIN = 20;

/** What training saw in a column. A part is used if it varied. */
export interface TrainedTime {
  readonly range: ColumnRange | undefined;
  readonly hasDate: boolean;
  readonly usesDate: boolean;
  readonly usesTime: boolean;
  readonly usesSeconds: boolean;
  readonly isInSeconds: boolean;
}

export function trainedTimeOf(
  schema: FrameSchema,
  name: string,
  ranges: readonly ColumnRange[] = [],
): TrainedTime {
  const rules = schema.columns.filter(({ source }) => source === name);
  const uses = (...parts: readonly DatePart[]): boolean =>
    rules.some((rule) => rule.kind === "date" && parts.includes(rule.part));
  const range = ranges.find(({ column }) => column === name);
  const usesDate = uses("year", "month", "day", "weekday");
  return {
    range,
    hasDate:
      usesDate ||
      (uses("day number") && range !== undefined && Math.max(-range.low, range.high) > CLOCK_DAYS_MAX),
    usesDate,
    usesTime: uses("hour", "minute", "second of day"),
    usesSeconds: uses("second of day"),
    isInSeconds: rules.some((rule) => rule.kind === "number" && rule.unit === "s"),
  };
}

/** Keeps the day number on the scale of training: drops a part that training lacked, and supplies one that was constant. */
export function alignedMoment(moment: Moment, { range, hasDate, usesDate, usesTime }: TrainedTime): Moment {
  if (range === undefined) return moment;
  const day = Math.floor(range.low);
  if (!hasDate) return Math.abs(moment.days) > CLOCK_DAYS_MAX ? { ...moment, days: Number.NaN } : moment;
  if (!usesDate) return Number.isNaN(moment.days) ? { ...moment, days: day } : moment;
  const seconds = (range.low - day) * DAY_SECONDS;
  return !usesTime && (seconds === 0 || moment.seconds === 0) ? { ...moment, seconds } : moment;
}

interface Part {
  readonly name: string;
  readonly isLackingIn: (cell: string) => boolean;
  /** Whether so many rows without the part cannot be chance. A workbook's midnight, for one, has no time of day. */
  readonly isTelling: (lacking: number, rows: number) => boolean;
}

function partsOf({
  range,
  hasDate,
  usesDate,
  usesTime,
  usesSeconds,
  isInSeconds,
}: TrainedTime): readonly Part[] {
  const { low = 0, high = 0 } = range ?? {};
  const inAll: Part["isTelling"] = (lacking, rows) => lacking === rows;
  const parts: readonly (Part | false)[] = [
    usesDate && {
      name: "a date",
      isLackingIn: (cell) => /^\d+(:| ?[ap])/i.test(cell) && Number.isNaN(readMoment(cell, "unknown")?.days),
      isTelling: () => true,
    },
    usesTime && {
      name: "a time of day",
      isLackingIn: (cell) => !/:|\d ?[ap]\.?m|\d{8}t?\d{6}/i.test(cell),
      isTelling: (lacking, rows) => lacking === rows || 2 * lacking > rows + 1,
    },
    usesSeconds && {
      name: "seconds",
      isLackingIn: (cell) => !/:\d\d:|\d{8}t?\d{6}/i.test(cell),
      isTelling: inAll,
    },
    (isInSeconds ? !(Number.isInteger(low) && Number.isInteger(high)) : usesSeconds && !hasDate) && {
      name: "fractions of a second",
      isLackingIn: (cell) => cell.includes(":") && !/\d[.,]\d/.test(cell),
      isTelling: inAll,
    },
    (isInSeconds ? high > DAY_SECONDS : usesTime && !hasDate && high > 1) && {
      name: "hours beyond 24",
      isLackingIn: (cell) => (exactDurationOf(cell, false) ?? DAY_SECONDS) < DAY_SECONDS,
      isTelling: (lacking, rows) => lacking === rows && rows >= WRAPPED_ROWS_MIN,
    },
  ];
  return parts.filter((part) => part !== false);
}

/** Counts the cells of one column that lack a part which the model uses. */
export class PartWatch {
  readonly #column: string;
  readonly #tallies: readonly { readonly part: Part; lacking: number; example: string }[];
  #rows = 0;

  constructor(column: string, trained: TrainedTime) {
    this.#column = column;
    this.#tallies = partsOf(trained).map((part) => ({ part, lacking: 0, example: "" }));
  }

  /** Takes a cell that was readable or missing. */
  add(cell: string): void {
    if (this.#tallies.length === 0 || !/\d/.test(cell)) return;
    this.#rows++;
    for (const tally of this.#tallies) {
      if (!tally.part.isLackingIn(cell)) continue;
      tally.lacking++;
      tally.example ||= cell;
    }
  }

  note(): string | undefined {
    const found = this.#tallies.find(
      ({ part, lacking }) => lacking > 0 && part.isTelling(lacking, this.#rows),
    );
    return (
      found &&
      `${this.#column} lacks ${found.part.name}, which the model uses, in ${found.lacking} of ${pluralize(this.#rows, "row")}, such as ${quoted(found.example)}. The predictions may be wrong. If the file was exported from a workbook, use the workbook itself.`
    );
  }
}
