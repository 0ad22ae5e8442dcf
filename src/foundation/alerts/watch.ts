/** A watch is one rule applied to one subject: its window of readings and the resulting value. */

import {
  type Histogram,
  meanOfHistogram,
  mergeHistograms,
  quantileOfHistogram,
  subtractHistogram,
} from "#beam/numeric/index.ts";
import type { Series } from "../telemetry/index.ts";
import { type AlertRule, type Measure, subjectOf } from "./rule.ts";

/** One subject of one rule. */
export type Watch = {
  readonly rule: string;
  readonly subject: string;
  /** Null while the window is empty or incomplete. */
  readonly value: number | null;
  /** When the current breach began; null if there is none. */
  readonly sinceUs: number | null;
  readonly past: readonly Total[];
};

export type Moment = {
  readonly nowUs: number;
  /** Time of the previous evaluation. A series that did not exist then is taken to have been zero. */
  readonly lastUs: number;
  /** False for an evaluation between the periodic ones, which reads the window but stores no reading. */
  readonly isRegular: boolean;
  readonly series: readonly Series[];
};

/** Updates the watches from the current metrics. A watch is dropped when its series is gone. */
export function lookAt(
  rules: readonly AlertRule[],
  watches: readonly Watch[],
  moment: Moment,
): readonly Watch[] {
  const known = new Map(watches.map((watch) => [keyOf(watch), watch]));
  return rules.flatMap((rule) =>
    Array.from(totalsOf(rule, moment), ([subject, total]): Watch => {
      const before = known.get(keyOf({ rule: rule.id, subject }));
      const noted = before?.past ?? [nothingBy(moment.lastUs)];
      const window = withinWindow(noted, total, rule.windowUs);
      const past = moment.isRegular ? window : noted;
      return {
        rule: rule.id,
        subject,
        value: readWindow(rule, window),
        sinceUs: before?.sinceUs ?? null,
        past,
      };
    }),
  );
}

/** The initial watches, which ignore everything counted before now. */
export function beginAt(
  rules: readonly AlertRule[],
  moment: Pick<Moment, "nowUs" | "series">,
): readonly Watch[] {
  return rules.flatMap((rule) =>
    Array.from(
      totalsOf(rule, moment),
      ([subject, total]): Watch => ({ rule: rule.id, subject, value: null, sinceUs: null, past: [total] }),
    ),
  );
}

function totalsOf(
  rule: AlertRule,
  { series, nowUs }: Pick<Moment, "nowUs" | "series">,
): ReadonlyMap<string, Total> {
  const totals = new Map<string, Total>();
  for (const one of series) {
    if (one.metric !== rule.metric) continue;
    const subject = subjectOf(rule, one.labels);
    const other = totals.get(subject);
    const total = totalOf(one, nowUs);
    totals.set(subject, other === undefined ? total : together(other, total));
  }
  return totals;
}

/** An alert's identity as one text. */
export function keyOf({ rule, subject }: { readonly rule: string; readonly subject: string }): string {
  return `${rule}/${subject}`;
}

// A metric over a sliding window, as the difference of two cumulative readings, so no individual values are kept. Histograms are
// subtracted bucket by bucket: a window's p99 is that of its values, never a mean of older p99s.
//
// Invariants
// - An incomplete or empty window has no value, since too few samples would cause false alarms.
// - A metric that was reset is counted from zero.

/** A metric's cumulative total at one time. */
export type Total = {
  readonly atUs: number;
  readonly value: number;
  readonly count: number;
  readonly histogram: Histogram | undefined;
};

function totalOf({ value, count, histogram }: Series, atUs: number): Total {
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
