/**
 * An alert rule as data: the metric, its aggregation over a window, and the threshold.
 *
 * Invariants
 * - Hysteresis (`slackPercent`) separates firing from resolving, so a value near the threshold does not flap.
 * - An alert is identified by its rule and subject, which deduplicates it.
 */

import { assert } from "#beam/base/index.ts";
import type { Labels } from "../telemetry/index.ts";

/**
 * How a metric is aggregated: its latest value (`last`), its rate per second, or the mean or a quantile of the values in the
 * window. A quantile needs a histogram, because quantiles cannot be merged.
 */
export type Measure = "last" | "rate" | "mean" | "p50" | "p90" | "p99";

export type AlertRule = {
  /** Unique among the rules of a node; part of every alert's identity. */
  readonly id: string;
  /** The display name of what is monitored, such as `slowest 1 in 100 answers`. */
  readonly title: string;
  readonly metric: string;
  readonly measure: Measure;
  /** Unit of what is compared with the threshold. */
  readonly unit: string;
  /** Whether the metric's series are aggregated or evaluated separately. With `each`, every label set is its own subject. */
  readonly over: "all" | "each";
  readonly windowUs: number;
  /** Which side of the threshold is a breach. */
  readonly when: "above" | "below";
  readonly threshold: number;
  /** How long a breach must last before the alert fires. */
  readonly forUs: number;
  /** Hysteresis, in per cent of the threshold: how far the value must recover before an open alert resolves. */
  readonly slackPercent: number;
};

/** The subject of a rule over all series. */
const EVERYTHING = "all";

/** The subject of an alert: the label values of its series. */
export function subjectOf({ over }: AlertRule, labels: Labels): string {
  return over === "all" ? EVERYTHING : Object.values(labels).join(", ") || EVERYTHING;
}

/** Refuses rules that could never work. */
export function checkRules(rules: readonly AlertRule[]): void {
  const ids = new Set<string>();
  for (const { id, windowUs, forUs, threshold, slackPercent } of rules) {
    assert(!ids.has(id), `two alert rules are named "${id}"`);
    ids.add(id);
    assert(windowUs > 0 && forUs >= 0, `alert rule "${id}" needs a window, and no negative time`);
    assert(Number.isFinite(threshold), `alert rule "${id}" needs a threshold`);
    assert(slackPercent >= 0 && slackPercent < 100, `alert rule "${id}" has a slack from 0 to 99 per cent`);
  }
}

/** Whether the value breaches the rule. Hysteresis applies while the alert is open. */
export function isTrouble(
  { when, threshold, slackPercent }: AlertRule,
  value: number,
  isOpen: boolean,
): boolean {
  const slack = isOpen ? (Math.abs(threshold) * slackPercent) / 100 : 0;
  return when === "above" ? value > threshold - slack : value < threshold + slack;
}
