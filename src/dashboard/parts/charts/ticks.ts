/** The ticks of every axis: round numbers at any magnitude, round times, powers of ten, and their labels. */

/** An upper estimate for the labels of a plot. */
export const CHAR_WIDTH_PX = 7;

const TIME_STEPS_S = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600];
/** It absorbs the rounding error of a division, so that 0.3 is a multiple of 0.1. */
const TOLERANCE = 1e-9;
const compact = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 12 });

const withoutNoise = (value: number): number => Number(value.toPrecision(14));

/** 1, 2, 5 and 10 times the power of ten below a positive number. */
function listRoundNumbers(near: number): readonly number[] {
  return [1, 2, 5, 10].map((digit) => Number(`${digit}e${Math.floor(Math.log10(near))}`));
}

/** The least of 1, 2 and 5 times a power of ten that is at least the positive `value`. */
export function roundAbove(value: number): number {
  return listRoundNumbers(value).find((round) => round >= value * (1 - TOLERANCE)) ?? value;
}

/** The largest such number that is at most the positive `value`. */
export function roundBelow(value: number): number {
  return listRoundNumbers(value).findLast((round) => round <= value) ?? value;
}

/** The multiples of `step` from `low` to `high`. */
export function listMultiples(low: number, high: number, step: number): number[] {
  const first = Math.ceil(low / step - TOLERANCE);
  const length = Math.floor(high / step + TOLERANCE) - first + 1;
  return Array.from({ length }, (_, at) => withoutNoise((first + at) * step));
}

function findStep(low: number, high: number, steps: number, isWhole: boolean): number {
  const size = Math.max(Math.abs(low), Math.abs(high));
  // A span that is only rounding noise counts as none.
  const span = high - low > size * 1e-12 ? high - low : size || 1;
  return Math.max(isWhole ? 1 : 0, roundAbove(span / steps));
}

/** At most `steps + 1` round numbers within an axis. */
export function listTicks(low: number, high: number, steps: number, isWhole = false): number[] {
  return listMultiples(low, high, findStep(low, high, steps, isWhole));
}

/** At least two round numbers, about `steps` steps apart, of which the first and the last enclose the values. Whole values get whole ticks. */
export function roundTicks(values: readonly number[], steps = 4): number[] {
  const finite = values.filter(Number.isFinite);
  const low = finite.reduce((a, b) => Math.min(a, b), finite[0] ?? 0);
  const high = finite.reduce((a, b) => Math.max(a, b), low);
  const step = findStep(low, high, steps, finite.every(Number.isInteger));
  const first = Math.floor(low / step + TOLERANCE);
  const length = Math.max(2, Math.ceil(high / step - TOLERANCE) - first + 1);
  return Array.from({ length }, (_, at) => withoutNoise((first + at) * step));
}

/** At most `count + 1` round times. They keep their values while the window slides, so they move with the data. */
export function timeTicks(fromS: number, toS: number, count: number): number[] {
  const wanted = (toS - fromS) / count;
  const step = TIME_STEPS_S.find((candidate) => candidate >= wanted) ?? Math.ceil(wanted / 3600) * 3600;
  return listMultiples(fromS, toS, step);
}

/** Two to six powers of ten that enclose the positive values `low` and `high`. */
export function decadeTicks(low: number, high: number): number[] {
  const first = Math.floor(Math.log10(low) + 1e-9);
  const decades = Math.max(1, Math.ceil(Math.log10(high) - 1e-9) - first);
  const step = Math.ceil(decades / 5);
  return Array.from({ length: Math.ceil(decades / step) + 1 }, (_, i) => Number(`1e${first + i * step}`));
}

/** "0.25", "1500", "20k", "1e-5". It keeps every digit that tells neighbouring ticks apart. */
export function tickText(value: number): string {
  const size = Math.abs(value);
  const rounded = Number(value.toPrecision(12));
  if (size >= 1e15 || (size > 0 && size < 1e-4)) return rounded.toExponential().replace("+", "");
  return size >= 10_000 ? compact.format(value).replace("K", "k").replace("B", "G") : String(rounded);
}
