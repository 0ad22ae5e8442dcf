/** What recharts leaves to its caller: ticks on round times and on decades, tick labels, and which marks get a label. */
import type { ChartMark } from "../chart-types.ts";

/** An upper estimate for the labels of a plot. */
export const CHAR_WIDTH_PX = 7;

const TIME_STEPS_S = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600];
const compact = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 5 });

/** At most `count + 1` round times. They keep their values while the window slides, so they move with the data. */
export function timeTicks(fromS: number, toS: number, count: number): number[] {
  const wanted = (toS - fromS) / count;
  const step = TIME_STEPS_S.find((candidate) => candidate >= wanted) ?? Math.ceil(wanted / 3600) * 3600;
  const ticks: number[] = [];
  for (let i = Math.ceil(fromS / step - 1e-9); i <= toS / step + 1e-9; i++)
    ticks.push(Number((i * step).toFixed(1)));
  return ticks;
}

/** Two to six powers of ten that enclose the positive values `low` and `high`. */
export function decadeTicks(low: number, high: number): number[] {
  const first = Math.floor(Math.log10(low) + 1e-9);
  const decades = Math.max(1, Math.ceil(Math.log10(high) - 1e-9) - first);
  const step = Math.ceil(decades / 5);
  return Array.from({ length: Math.ceil(decades / step) + 1 }, (_, i) => Number(`1e${first + i * step}`));
}

/** "0.25", "1500", "20k", "1e-5". */
export function tickText(value: number): string {
  const size = Math.abs(value);
  if (size >= 10_000) return compact.format(value).replace("K", "k").replace("B", "G");
  const rounded = Number(value.toPrecision(6));
  return size > 0 && size < 1e-4 ? rounded.toExponential() : String(rounded);
}

/**
 * The marks whose labels do not overlap, by id, each with how far its label moves left to end at `endS`. Faults win, and
 * then the newest.
 */
export function labelledMarks(
  marks: readonly ChartMark[],
  pxPerS: number,
  endS: number = Number.POSITIVE_INFINITY,
): ReadonlyMap<string, number> {
  const isFault = (mark: ChartMark): number => Number(mark.faultUntilS !== undefined);
  const ranked = marks.toSorted((a, b) => isFault(b) - isFault(a) || b.atS - a.atS || (a.id < b.id ? 1 : -1));
  const shown: { id: string; centrePx: number; halfPx: number; shiftPx: number }[] = [];
  for (const { id, atS, label } of ranked) {
    const halfPx = (label.length * CHAR_WIDTH_PX) / 2 + 4;
    const shiftPx = Math.max(0, halfPx - (endS - atS) * pxPerS);
    const centrePx = atS * pxPerS - shiftPx;
    if (shown.every((other) => Math.abs(other.centrePx - centrePx) >= other.halfPx + halfPx))
      shown.push({ id, centrePx, halfPx, shiftPx });
  }
  return new Map(shown.map(({ id, shiftPx }) => [id, shiftPx]));
}
