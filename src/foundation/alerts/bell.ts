/**
 * Immediate evaluation: code that records a value calls `ring`, and a value beyond a threshold makes the alert server evaluate at
 * once. The alert can then be traced to that value.
 *
 * The caller never blocks, even if the server is down. Other metrics are seen at the next periodic evaluation.
 */

import type { Context } from "#beam/kernel/index.ts";
import { METRICS_TABLE } from "../telemetry/index.ts";
import { ALERTS } from "./alerts-state.ts";
import type { Alert } from "./book.ts";
import type { AlertRule } from "./rule.ts";

/** Key prefix in the metrics table. Each row holds a metric's lowest threshold that has not fired yet. */
const BELL_ROW = "bell/";

/** To be called with each value of a histogram, in its unit, after it was recorded. */
export function ring(ctx: Context, metric: string, value: number): void {
  if (!ctx.tableExists(METRICS_TABLE)) return;
  const above = ctx.tableGet(METRICS_TABLE, BELL_ROW + metric);
  if (typeof above === "number" && value > above) ctx.cast({ name: ALERTS, node: ctx.node }, ["bell", value]);
}

/** Publishes the thresholds for `ring`: only of quantile rules, which one value can move, and not while their alert is open. */
export function hangBells(ctx: Context, rules: readonly AlertRule[], open: readonly Alert[]): void {
  if (!ctx.tableExists(METRICS_TABLE)) return;
  const lowest = new Map<string, number>();
  for (const { id, metric, measure, when, threshold } of rules) {
    if (!measure.startsWith("p") || when === "below") continue;
    const isOpen = open.some((alert) => alert.rule === id);
    const before = lowest.get(metric) ?? Number.POSITIVE_INFINITY;
    lowest.set(metric, isOpen ? before : Math.min(before, threshold));
  }
  for (const [metric, above] of lowest) ctx.tablePut(METRICS_TABLE, BELL_ROW + metric, above);
}
