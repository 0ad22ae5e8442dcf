/**
 * An alert rule as data: the metric, its aggregation over a window, and the threshold.
 *
 * Invariants
 * - Hysteresis (`slackPercent`) separates firing from resolving, so a value near the threshold does not flap.
 * - An alert is identified by its rule and subject, which deduplicates it.
 */

import { assert } from "../../../engine/base/index.ts";
import type { Labels } from "../telemetry/index.ts";

/**
 * How a metric is read: as it stands (`last`), what was counted per second, or the mean or a quantile of the values that came
 * within the window. A quantile needs a histogram: quantiles of parts cannot be put together again.
 */
export type Measure = "last" | "rate" | "mean" | "p50" | "p90" | "p99";

export type AlertRule = {
  /** Unique among the rules of a node; part of every alert's identity. */
  readonly id: string;
  /** What is watched, as a person reads it: `slowest 1 in 100 answers`. */
  readonly title: string;
  readonly metric: string;
  readonly measure: Measure;
  /** Unit of what is compared with the threshold. */
  readonly unit: string;
  /** All series of the metric together, or each for itself: then every label set is a subject of its own. */
  readonly over: "all" | "each";
  readonly windowUs: number;
  /** On which side of the threshold the trouble lies. */
  readonly when: "above" | "below";
  readonly threshold: number;
  /** How long it must have lasted before somebody is called. */
  readonly forUs: number;
  /** An open alert closes only when the value is so far back on the good side, in per cent of the threshold. */
  readonly slackPercent: number;
};

/** The subject of a rule over all series. */
const EVERYTHING = "all";

/** Whom an alert is about: the label values of a series. */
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

/** Whether this value is trouble. For an open alert it has to come back further than it had to go. */
export function isTrouble(
  { when, threshold, slackPercent }: AlertRule,
  value: number,
  isOpen: boolean,
): boolean {
  const slack = isOpen ? (Math.abs(threshold) * slackPercent) / 100 : 0;
  return when === "above" ? value > threshold - slack : value < threshold + slack;
}
