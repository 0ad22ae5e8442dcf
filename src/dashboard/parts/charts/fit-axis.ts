/** Chooses an axis on which a set of results can be told apart, whatever their magnitude and outliers. */

import type { XyAxis } from "./chart-types.ts";
import { decadeTicks, roundTicks, tickText } from "./ticks.ts";

/** Fewer different values than this have no outliers. */
const VALUES_MIN = 6;
/** A value is an outlier if the gap to the others is this many times as wide as their range. */
const OUTLIER_GAP = 3;
const OUTLIERS_SHARE_MAX = 0.4;
/** An axis becomes logarithmic if half of the values would be in this share of a linear one. */
const CROWDED_SHARE = 0.05;
const LOG_RATIO_MIN = 30;
const STEPS = 6;

/** The range of sorted values without their outliers. It grows from the middle, until the gaps at both ends are too wide. */
function findUsualRange(sorted: readonly number[]): readonly [low: number, high: number] {
  const last = sorted.length - 1;
  const at = (place: number): number => sorted[place] as number;
  let from = Math.floor(OUTLIERS_SHARE_MAX * last);
  let to = last - from;
  for (;;) {
    const gapMax = OUTLIER_GAP * (at(to) - at(from));
    if (from > 0 && at(from) - at(from - 1) <= gapMax) from--;
    else if (to < last && at(to + 1) - at(to) <= gapMax) to++;
    else break;
  }
  const hasOutliers = sorted.length >= VALUES_MIN && last - (to - from) <= OUTLIERS_SHARE_MAX * sorted.length;
  return hasOutliers ? [at(from), at(to)] : [at(0), at(last)];
}

/**
 * Outliers get a row of their own at the end of the axis, labelled as "> 2". Positive values of many magnitudes get a logarithmic
 * axis. `kept` are always within the axis, such as the best result, a limit or zero.
 */
export function fitAxis(values: readonly number[], kept: readonly number[] = []): XyAxis {
  const sorted = [...new Set(values.filter(Number.isFinite))].sort((a, b) => a - b);
  const ends = [...(sorted.length === 0 ? [] : findUsualRange(sorted)), ...kept.filter(Number.isFinite)];
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  const usual = sorted.filter((value) => value >= low && value <= high);
  const isCrowded = (usual[Math.floor(usual.length / 2)] ?? high) - low < CROWDED_SHARE * (high - low);
  const log = low > 0 && high > LOG_RATIO_MIN * low && isCrowded;
  const ticks = log ? decadeTicks(low, high) : roundTicks([...usual, ...ends], STEPS);
  const [first = 0, second = 1, last = 1] = [ticks[0], ticks[1], ticks.at(-1)];
  const stepFrom = (tick: number, side: number): number =>
    log ? tick * (second / first) ** side : tick + side * (second - first);
  const below = values.some((value) => value < Math.min(low, first)) ? stepFrom(first, -1) : first;
  const above = values.some((value) => value > Math.max(high, last)) ? stepFrom(last, 1) : last;
  return {
    domain: [below, above],
    ticks: [...new Set([below, ...ticks, above])],
    log,
    inliers: [below < first ? first : -Infinity, above > last ? last : Infinity],
  };
}

/** Where a value is drawn: an outlier at the end of the axis. */
export function placeOnAxis({ domain, inliers }: XyAxis, value: number): number {
  if (inliers === undefined) return value;
  return value < inliers[0] ? domain[0] : value > inliers[1] ? domain[1] : value;
}

export function labelTick({ inliers, format = tickText }: XyAxis, value: number): string {
  const [low, high] = inliers ?? [value, value];
  return value < low ? `<\u00a0${format(low)}` : value > high ? `>\u00a0${format(high)}` : format(value);
}
