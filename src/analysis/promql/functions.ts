/** The supported functions and aggregations of PromQL. */

import { groupBy, labelOf, NAME, type Vector, without } from "./labels.ts";
import type { Point } from "./series-store.ts";

export interface Range {
  /** At least one. */
  readonly points: readonly Point[];
  readonly startMs: number;
  readonly endMs: number;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** NaN counts only where there is nothing else. */
function extreme(values: readonly number[], beats: (a: number, b: number) => boolean): number {
  return values.reduce((best, value) => (beats(value, best) || Number.isNaN(best) ? value : best));
}

export const AGGREGATIONS: ReadonlyMap<string, (values: readonly number[]) => number> = new Map([
  ["sum", sum],
  ["avg", (values) => sum(values) / values.length],
  ["min", (values) => extreme(values, (a, b) => a < b)],
  ["max", (values) => extreme(values, (a, b) => a > b)],
  ["count", (values) => values.length],
]);

type RangeFunction = (range: Range) => number | undefined;

function countSteps({ points }: Range, counts: (before: number, after: number) => boolean): number {
  return points.filter(({ value }, i) => i > 0 && counts((points[i - 1] as Point).value, value)).length;
}

/** Undefined drops the series. */
export const RANGE_FUNCTIONS: ReadonlyMap<string, RangeFunction> = new Map<string, RangeFunction>([
  ["rate", (range) => extrapolate(range, true, (range.endMs - range.startMs) / 1_000)],
  ["increase", (range) => extrapolate(range, true, 1)],
  ["delta", (range) => extrapolate(range, false, 1)],
  ["irate", instantRate],
  ["changes", (range) => countSteps(range, (before, after) => before !== after && !Object.is(before, after))],
  ["resets", (range) => countSteps(range, (before, after) => after < before)],
  ["last_over_time", ({ points }) => points.at(-1)?.value],
  ...[...AGGREGATIONS].map(([name, aggregate]): [string, RangeFunction] => [
    `${name}_over_time`,
    ({ points }) => aggregate(points.map(({ value }) => value)),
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
  { points, startMs, endMs }: Range,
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
  let toStartS = (first.atMs - startMs) / 1_000;
  if (isCounter && change > 0 && first.value >= 0)
    toStartS = Math.min(toStartS, sampledS * (first.value / change));
  const extended = (gapS: number): number => (gapS < intervalS * 1.1 ? gapS : intervalS / 2);
  const coveredS = sampledS + extended(toStartS) + extended((endMs - last.atMs) / 1_000);
  return change * (coveredS / sampledS / divisor);
}

function instantRate({ points }: Range): number | undefined {
  const [before, last] = [points.at(-2), points.at(-1)];
  if (before === undefined || last === undefined) return undefined;
  const change = last.value < before.value ? last.value : last.value - before.value;
  return change / ((last.atMs - before.atMs) / 1_000);
}

export function histogramQuantile(share: number, vector: Vector): Vector {
  const withBound = vector.filter(({ labels }) => !Number.isNaN(boundOf(labelOf(labels, "le"))));
  return groupBy(withBound, (labels) => without(labels, NAME, "le")).map(([labels, elements]) => {
    const buckets = elements.map((one) => ({ bound: boundOf(labelOf(one.labels, "le")), count: one.value }));
    return {
      labels,
      value: quantileOf(
        share,
        buckets.sort((a, b) => a.bound - b.bound),
      ),
    };
  });
}

function boundOf(text: string): number {
  return text === "+Inf" ? Number.POSITIVE_INFINITY : Number.parseFloat(text);
}

/** Linear within the bucket that holds the rank. */
function quantileOf(
  share: number,
  buckets: readonly { readonly bound: number; readonly count: number }[],
): number {
  if (share < 0 || share > 1) return share * Number.POSITIVE_INFINITY;
  let total = 0;
  // Rates of cumulative counts can dip by rounding.
  const counts = buckets.map(({ count }) => {
    total = Math.max(total, count);
    return total;
  });
  const isWhole = buckets.length >= 2 && buckets.at(-1)?.bound === Number.POSITIVE_INFINITY;
  if (!isWhole || !(total > 0) || Number.isNaN(share)) return Number.NaN;
  const rank = share * total;
  const index = counts.findIndex((count) => count >= rank);
  const [low, high] = [buckets[index - 1]?.bound ?? 0, buckets[index]?.bound as number];
  if (index === buckets.length - 1) return low;
  if (index === 0 && high <= 0) return high;
  const below = counts[index - 1] ?? 0;
  return low + (high - low) * ((rank - below) / ((counts[index] as number) - below));
}
