/** The supported functions and aggregations of PromQL. */

import type { Point } from "./series-store.ts";
import type { PrometheusVersion } from "./version.ts";

export interface Range {
  /** At least one. */
  readonly points: readonly Point[];
  readonly startMs: number;
  readonly endMs: number;
  /** Of the evaluation; later than the end if the range has an offset. */
  readonly atMs: number;
  readonly version: PrometheusVersion;
}

/** NaN counts only where there is nothing else. */
function extreme(values: readonly number[], beats: (a: number, b: number) => boolean): number {
  return values.reduce((best, value) => (beats(value, best) || Number.isNaN(best) ? value : best));
}

type Aggregate = (values: readonly number[], version: PrometheusVersion) => number;

export const AGGREGATIONS: ReadonlyMap<string, Aggregate> = new Map<string, Aggregate>([
  ["sum", sumOfSeries],
  ["avg", meanOfSeries],
  ["min", (values) => extreme(values, (a, b) => a < b)],
  ["max", (values) => extreme(values, (a, b) => a > b)],
  ["count", (values) => values.length],
]);

const OVER_TIME = new Map<string, Aggregate>([
  ...AGGREGATIONS,
  ["sum", compensatedSum],
  ["avg", meanOverTime],
]);

type RangeFunction = (range: Range, aheadS: number) => number | undefined;

function countSteps({ points }: Range, counts: (before: number, after: number) => boolean): number {
  return points.filter(({ value }, i) => i > 0 && counts((points[i - 1] as Point).value, value)).length;
}

/** Undefined drops the series. */
export const RANGE_FUNCTIONS: ReadonlyMap<string, RangeFunction> = new Map<string, RangeFunction>([
  ["rate", (range) => extrapolate(range, true, (range.endMs - range.startMs) / 1_000)],
  ["increase", (range) => extrapolate(range, true, 1)],
  ["delta", (range) => extrapolate(range, false, 1)],
  ["irate", instantRate],
  ["deriv", ({ points }) => regression(points, (points[0] as Point).atMs)?.slope],
  ["predict_linear", predictLinear],
  ["changes", (range) => countSteps(range, (before, after) => before !== after && !Object.is(before, after))],
  ["resets", (range) => countSteps(range, (before, after) => after < before)],
  ["last_over_time", ({ points }) => points.at(-1)?.value],
  ...[...OVER_TIME].map(([name, aggregate]): [string, RangeFunction] => [
    `${name}_over_time`,
    ({ points, version }) =>
      aggregate(
        points.map(({ value }) => value),
        version,
      ),
  ]),
]);

/** Of each element's value, and of the second argument where there is one. */
export const ELEMENT_FUNCTIONS: ReadonlyMap<string, (value: number, limit: number) => number> = new Map([
  ["abs", (value: number) => Math.abs(value)],
  ["ceil", (value: number) => Math.ceil(value)],
  ["floor", (value: number) => Math.floor(value)],
  ["clamp_min", (value: number, limit: number) => Math.max(value, limit)],
  ["clamp_max", (value: number, limit: number) => Math.min(value, limit)],
]);

/**
 * The change over the range. It is extended to an end of the range if the samples come within 1.1 intervals of it,
 * and otherwise by half an interval; a counter is never extended below zero.
 */
function extrapolate(
  { points, startMs, endMs, version }: Range,
  isCounter: boolean,
  divisor: number,
): number | undefined {
  if (points.length < 2) return undefined;
  const [first, last] = [points[0], points.at(-1)] as [Point, Point];
  let change = last.value - first.value;
  for (let i = 1; isCounter && i < points.length; i++) {
    const before = (points[i - 1] as Point).value;
    if ((points[i] as Point).value < before) change += before;
  }
  const sampledS = (last.atMs - first.atMs) / 1_000;
  const intervalS = sampledS / (points.length - 1);
  const extended = (gapS: number): number => (gapS < intervalS * 1.1 ? gapS : intervalS / 2);
  const toStartS = (first.atMs - startMs) / 1_000;
  const toZeroS =
    isCounter && change > 0 && first.value >= 0 ? sampledS * (first.value / change) : Number.NaN;
  // biome-ignore lint/complexity/useMathMinMax: Math.min would pass a NaN on, which Prometheus does not
  const notBelowZero = (gapS: number): number => (toZeroS < gapS ? toZeroS : gapS);
  // The order matters for a counter that starts within the range.
  const beforeS = version === 2 ? extended(notBelowZero(toStartS)) : notBelowZero(extended(toStartS));
  const coveredS = sampledS + beforeS + extended((endMs - last.atMs) / 1_000);
  return change * (coveredS / sampledS / divisor);
}

function instantRate({ points }: Range): number | undefined {
  const [before, last] = [points.at(-2), points.at(-1)];
  if (before === undefined || last === undefined) return undefined;
  const change = last.value < before.value ? last.value : last.value - before.value;
  return change / ((last.atMs - before.atMs) / 1_000);
}

function predictLinear({ points, atMs }: Range, aheadS: number): number | undefined {
  const line = regression(points, atMs);
  return line && line.slope * aheadS + line.intercept;
}

/** The least-squares line: its change per second, and its value at `originMs`. */
function regression(
  points: readonly Point[],
  originMs: number,
): { readonly slope: number; readonly intercept: number } | undefined {
  if (points.length < 2) return undefined;
  const ys = points.map(({ value }) => value);
  const [count, first] = [ys.length, ys[0] as number];
  if (Number.isFinite(first) && ys.every((y) => y === first)) return { slope: 0, intercept: first };
  const xs = points.map(({ atMs }) => (atMs - originMs) / 1_000);
  const [sumX, sumY] = [compensatedSum(xs), compensatedSum(ys)];
  const covariance = compensatedSum(xs.map((x, i) => x * (ys[i] as number))) - (sumX * sumY) / count;
  const slope = covariance / (compensatedSum(xs.map((x) => x * x)) - (sumX * sumX) / count);
  return { slope, intercept: sumY / count - (slope * sumX) / count };
}

// Sums and means, rounded as each version of Prometheus rounds them. The last bit decides whether the mean of 0.2 and 0.4
// is above a threshold of 0.3. Across series, it also depends on their order, which Prometheus does not define.

/** Neumaier's summation: the rounded total, and what rounding lost. A term may depend on the total so far. */
function compensated(
  values: readonly number[],
  termOf: (value: number, total: number, count: number) => number = (value) => value,
): readonly [total: number, lost: number] {
  let [total, lost, count] = [0, 0, 0];
  for (const value of values) {
    const term = termOf(value, total, ++count);
    const next = total + term;
    lost += Math.abs(total) >= Math.abs(term) ? total - next + term : term - next + total;
    total = next;
  }
  return [total, Number.isFinite(total) ? lost : 0];
}

function compensatedSum(values: readonly number[]): number {
  const [total, lost] = compensated(values);
  return total + lost;
}

function sumOfSeries(values: readonly number[], version: PrometheusVersion): number {
  return version === 2 ? compensated(values)[0] : compensatedSum(values);
}

/** Prometheus 2 keeps a running mean; Prometheus 3 divides the sum. */
function mean(values: readonly number[], version: PrometheusVersion): readonly [mean: number, lost: number] {
  if (version === 2 && values.every(Number.isFinite))
    return compensated(values, (value, total, count) => value / count - total / count);
  const [total, lost] = compensated(values);
  return [total / values.length, lost / values.length];
}

function meanOverTime(values: readonly number[], version: PrometheusVersion): number {
  const [rounded, lost] = mean(values, version);
  return rounded + lost;
}

function meanOfSeries(values: readonly number[], version: PrometheusVersion): number {
  return version === 2 ? mean(values, version)[0] : compensatedSum(values) / values.length;
}
