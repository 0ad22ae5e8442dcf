/** The range and scale of each column in training, and what follows from them for a new file. */

import { pluralize } from "#beam/base/index.ts";
import type { ColumnRange, ColumnRule, Frame, FrameSchema } from "../learning/index.ts";
import { isNumber, readCell } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { momentText } from "./dates.ts";
import { durationOf } from "./durations.ts";
import { type Decimal, numberOfCell } from "./values.ts";

/** A column without percent signs holds fractions if it stays within this. */
const FRACTION_MAX = 1.5;
/** A value is far outside a range if it misses it by this share of its width, or by this factor towards zero. */
const FAR_WIDTHS = 0.5;
const FAR_FACTOR = 4;
/** New rows are expected to be later than the training rows. */
const FAR_DAYS_MIN = 366;
const SECONDS_PER_DAY = 86_400;
const TWO_PARTS = /^\d+:\d\d$/;
const BELOW_AN_HOUR = /^0?0:(\d\d:\d\d)$/;

/** A date has the range of its day number. */
function hasRange(rule: ColumnRule): boolean {
  return rule.kind === "number" || (rule.kind === "date" && rule.part === "day number");
}

/** `typed` are the inputs and the target. */
export function rangesOf(
  frame: Frame,
  schema: FrameSchema,
  typed: readonly TypedColumn[],
): readonly ColumnRange[] {
  const rangeOf = (column: string, values: Iterable<number>): readonly ColumnRange[] => {
    let [low, high] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
    for (const value of values)
      if (!Number.isNaN(value)) [low, high] = [Math.min(low, value), Math.max(high, value)];
    const spellings = typed.find((one) => one.column.name === column)?.column.spellings() ?? [];
    const numbers = spellings.filter((text) => isNumber(readCell(text).kind));
    const isPercent = 2 * numbers.filter(hasPercentSign).length > numbers.length;
    // Single precision has no more digits.
    const [shortLow, shortHigh] = [Number(low.toPrecision(7)), Number(high.toPrecision(7))];
    return low > high ? [] : [{ column, low: shortLow, high: shortHigh, isPercent }];
  };
  return [
    ...schema.columns.flatMap((rule, at) =>
      hasRange(rule) ? rangeOf(rule.source, frame.columns[at]?.values ?? []) : [],
    ),
    ...(frame.target.kind === "regression" ? rangeOf(schema.target, frame.y) : []),
  ];
}

function hasPercentSign(cell: string): boolean {
  return /%\)?$/.test(cell);
}

export interface Rescaling<Value = number> {
  /** The cell in the scale of training, or undefined if it is in that scale already. */
  readonly convert: (cell: string) => Value | undefined;
  readonly note: string;
}

/** How to convert a column that is in percent in only one of the two files. `sample` are its first cells in the new one. */
export function rescalingOf(
  range: ColumnRange,
  sample: readonly string[],
  decimal: Decimal,
): Rescaling | undefined {
  const { column, low, high, isPercent } = range;
  const numberOf = (cell: string): number => {
    const { kind, value } = readCell(cell);
    return numberOfCell(kind, value, decimal);
  };
  const scaled = (cell: string, factor: number): number | undefined =>
    Number.isNaN(numberOf(cell)) ? undefined : Number((numberOf(cell) * factor).toPrecision(15));
  // Growth and returns exceed 100%.
  const fractionMax = FRACTION_MAX * Math.max(1, isPercent ? Math.max(-low, high) / 100 : 0);
  const areFractions = (numbers: readonly number[]): boolean =>
    numbers.every((one) => Math.abs(one) <= fractionMax);
  const numbers = sample.map(numberOf).filter((one) => !Number.isNaN(one));
  const fits = (factor: number): boolean => mostFit(numbers, factor, range);
  if (!isPercent)
    return sample.some(hasPercentSign) && (areFractions([low, high]) || (fits(0.01) && !fits(1)))
      ? {
          convert: (cell) => (hasPercentSign(cell) ? scaled(cell, 0.01) : undefined),
          note: `${column} had fractions in training, so 8% is read as 0.08.`,
        }
      : undefined;
  const isBare = !sample.some(hasPercentSign) && !numbers.every(Number.isInteger) && areFractions(numbers);
  return isBare && fits(100)
    ? {
        convert: (cell) => (hasPercentSign(cell) ? undefined : scaled(cell, 100)),
        note: `${column} had percentages in training and has fractions here, so 0.08 is read as 8%. Write a percent sign if you mean 0.08%.`,
      }
    : undefined;
}

/**
 * For a column of durations. A sheet shows 42 minutes and 40 seconds as `42:40`, and so does its CSV, where that is read
 * as hours and minutes. `convert` gives a cell in the scale of training.
 */
export function durationRescalingOf(
  range: ColumnRange,
  sample: readonly string[],
): Rescaling<string> | undefined {
  const cells = sample.filter((cell) => durationOf(cell) !== undefined);
  const days = cells.map((cell) => (durationOf(cell) as number) / SECONDS_PER_DAY);
  const hadSeconds = [range.low, range.high].some((end) => Math.round(end * SECONDS_PER_DAY) % 60 !== 0);
  if (hadSeconds)
    return cells.every((cell) => TWO_PARTS.test(cell)) &&
      mostFit(days, 1 / 60, range) &&
      !mostFit(days, 1, range)
      ? {
          convert: (cell) => {
            const seconds = TWO_PARTS.test(cell) ? durationOf(cell) : undefined;
            return seconds === undefined
              ? undefined
              : momentText({ days: Number.NaN, seconds: seconds / 60 });
          },
          note: `${range.column} had minutes and seconds in training, so 42:40 is read as 0:42:40.`,
        }
      : undefined;
  const areMinutes =
    cells.every((cell) => BELOW_AN_HOUR.test(cell)) && cells.some((cell) => !cell.endsWith(":00"));
  return areMinutes && days.every((one) => one < range.high / 30) && mostFit(days, 60, range)
    ? {
        convert: (cell) => BELOW_AN_HOUR.exec(cell)?.[1],
        note: `${range.column} had durations such as 42:40 in training, so 0:42:40 is read as 42:40.`,
      }
    : undefined;
}

/** Whether most values are near the range once they are multiplied by the factor. */
function mostFit(values: readonly number[], factor: number, range: ColumnRange): boolean {
  return 2 * values.filter((value) => !isFar(factor * value, range)).length > values.length;
}

function isFar(value: number, { low, high }: ColumnRange, marginMin = 0): boolean {
  const margin = Math.max(marginMin, FAR_WIDTHS * (high - low || Math.abs(high)));
  const isShrunk =
    (low > 0 && value > 0 && value < low / FAR_FACTOR) ||
    (high < 0 && value < 0 && value > high / FAR_FACTOR);
  return value < low - margin || value > high + margin || isShrunk;
}

/** A column in which most values are far outside the range of training. */
export interface OutOfRange {
  readonly column: string;
  /** Those that are far outside, and all that have a value. */
  readonly farRows: number;
  readonly rows: number;
  readonly note: string;
}

/** Compares one column of a new file with its range, batch by batch. */
export class RangeWatch {
  readonly #range: ColumnRange;
  readonly #index: number;
  readonly #width: number;
  readonly #isMoment: boolean;
  readonly #seen = { rows: 0, farRows: 0, low: Number.POSITIVE_INFINITY, high: Number.NEGATIVE_INFINITY };

  static allOf(schema: FrameSchema, ranges: readonly ColumnRange[]): readonly RangeWatch[] {
    return schema.columns.flatMap((rule, index) => {
      const range = hasRange(rule) ? ranges.find(({ column }) => column === rule.source) : undefined;
      return range === undefined ? [] : new RangeWatch(range, schema, index);
    });
  }

  private constructor(range: ColumnRange, { columns }: FrameSchema, index: number) {
    this.#range = range;
    this.#index = index;
    this.#width = columns.length;
    this.#isMoment = columns[index]?.kind === "date";
  }

  /** `values` holds whole rows. */
  add(values: Float32Array): void {
    const [seen, marginMin] = [this.#seen, this.#hasDays() ? FAR_DAYS_MIN : 0];
    for (let at = this.#index; at < values.length; at += this.#width) {
      const value = values[at] as number;
      if (Number.isNaN(value)) continue;
      seen.rows++;
      if (isFar(value, this.#range, marginMin)) seen.farRows++;
      seen.low = Math.min(seen.low, value);
      seen.high = Math.max(seen.high, value);
    }
  }

  finding(): OutOfRange | undefined {
    const { rows, farRows } = this.#seen;
    if (2 * farRows <= rows) return undefined;
    const { column } = this.#range;
    const advice = this.#hasDays() ? "The" : "Check its unit; the";
    const note = `${column} lies far outside its training range in ${farRows} of ${pluralize(rows, "row")}: ${this.#spanOf(this.#seen)} here, and ${this.#spanOf(this.#range)} in training. ${advice} predictions may be wrong.`;
    return { column, farRows, rows, note };
  }

  /** The day number of a time or a duration stays below 100 hours. */
  #hasDays(): boolean {
    return this.#isMoment && Math.max(-this.#range.low, this.#range.high) > 5;
  }

  #spanOf({ low, high }: Pick<ColumnRange, "low" | "high">): string {
    const textOf = (value: number): string => {
      if (this.#hasDays()) return momentText({ days: Math.floor(value), seconds: 0 });
      if (!this.#isMoment) return `${Number(value.toPrecision(6))}${this.#range.isPercent ? "%" : ""}`;
      const seconds = Math.round(Math.abs(value) * SECONDS_PER_DAY);
      return (value < 0 ? "-" : "") + momentText({ days: Number.NaN, seconds });
    };
    return low === high ? textOf(low) : `${textOf(low)} to ${textOf(high)}`;
  }
}
