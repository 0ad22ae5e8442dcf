/**
 * A metric over a sliding window, as the difference of two cumulative readings, so no individual values are kept. Histograms are
 * subtracted bucket by bucket: a window's p99 is that of its values, never a mean of older p99s.
 *
 * Invariants
 * - An incomplete or empty window has no value, since too few samples would cause false alarms.
 * - A metric that was reset is counted from zero.
 */

import {
  type Histogram,
  meanOfHistogram,
  mergeHistograms,
  quantileOfHistogram,
  subtractHistogram,
} from "../../../engine/numeric/index.ts";
import type { Series } from "../telemetry/index.ts";
import type { AlertRule, Measure } from "./rule.ts";

/** A metric's cumulative total at one time. */
export type Total = {
  readonly atUs: number;
  readonly value: number;
  readonly count: number;
  readonly histogram: Histogram | undefined;
};

export function totalOf({ value, count, histogram }: Series, atUs: number): Total {
  return { atUs, value, count, histogram };
}

/** The total of a metric that has no values yet. */
export function nothingBy(atUs: number): Total {
  return { atUs, value: 0, count: 0, histogram: undefined };
}

/** Merges the totals of two series of a metric. */
export function together(a: Total, b: Total): Total {
  const isWhole = a.histogram !== undefined && b.histogram !== undefined;
  return {
    atUs: a.atUs,
    value: a.value + b.value,
    count: a.count + b.count,
    histogram: isWhole ? mergeHistograms(a.histogram, b.histogram) : undefined,
  };
}

/** The totals that are still needed: back to the newest that is at least a window old. */
export function withinWindow(past: readonly Total[], now: Total, windowUs: number): readonly Total[] {
  const all = [...past, now];
  const first = all.findLastIndex(({ atUs }) => atUs <= now.atUs - windowUs);
  return first <= 0 ? all : all.slice(first);
}

const QUANTILES: Readonly<Partial<Record<Measure, number>>> = { p50: 0.5, p90: 0.9, p99: 0.99 };

/** The value a rule compares with its threshold; null while there is none. */
export function readWindow({ measure, windowUs }: AlertRule, past: readonly Total[]): number | null {
  const [then, now] = [past[0], past.at(-1)];
  if (then === undefined || now === undefined) return null;
  if (measure === "last") return now.value;
  const lastedUs = now.atUs - then.atUs;
  if (lastedUs < windowUs) return null;
  const from = now.count < then.count ? nothingBy(then.atUs) : then;
  if (measure === "rate") {
    const counted = now.histogram === undefined ? now.value - from.value : now.count - from.count;
    return (counted * 1_000_000) / lastedUs;
  }
  if (now.histogram === undefined) return null;
  const values =
    from.histogram === undefined ? now.histogram : subtractHistogram(now.histogram, from.histogram);
  if (values.count === 0) return null;
  const p = QUANTILES[measure];
  return p === undefined ? meanOfHistogram(values) : quantileOfHistogram(values, p);
}
