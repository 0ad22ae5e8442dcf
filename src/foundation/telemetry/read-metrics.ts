/**
 * Reads metrics from the nodes' tables and processes, without sending a message or affecting the trace.
 *
 * Restart counts come from the supervisors directly, because the OTP layer does not depend on telemetry.
 */

import type { Node } from "#beam/kernel/index.ts";
import { type Histogram, mergeHistograms, quantileOfHistogram } from "#beam/numeric/index.ts";
import { readSupervisor } from "#beam/otp/index.ts";
import { type MetricDefinition, type MetricKind, RESTARTS, RETENTION_US } from "./metric.ts";
import { METRIC_ROW, METRICS_TABLE, SERIES_ROW } from "./metric-table.ts";
import { addCounts, type Labels, type Series, seriesKey, type ValueCounts } from "./series.ts";

/** One series as it stands. `value` is the sum of a counter, the last value of a gauge, the p50 of a histogram. */
export interface MetricReading {
  readonly id: string;
  readonly title: string;
  readonly hint: string;
  readonly unit: string;
  readonly kind: MetricKind;
  readonly labels: Labels;
  readonly value: number;
  /** Events that fed it. */
  readonly count: number;
  /** Only of a histogram. */
  readonly histogram: Histogram | undefined;
  /** The histogram's values that are exactly a power of two. */
  readonly powersOfTwo?: ValueCounts | undefined;
  /** Virtual time at which it was last fed. */
  readonly updatedUs: number;
}

/** p50, p90 and p99 of a histogram, in the metric's unit; undefined for other kinds. */
export function quantilesOf(
  reading: MetricReading,
): { readonly p50: number; readonly p90: number; readonly p99: number } | undefined {
  const { histogram } = reading;
  if (histogram === undefined) return undefined;
  const [p50, p90, p99] = [0.5, 0.9, 0.99].map((p) => quantileOfHistogram(histogram, p));
  return { p50: p50 as number, p90: p90 as number, p99: p99 as number };
}

/** All series of a node, in the order in which they began; labelled ones that were not fed for 300 s are left out. */
export function readMetrics(node: Node): readonly MetricReading[] {
  const rows = node.tables.get(METRICS_TABLE)?.rows;
  const readings: MetricReading[] = [];
  for (const [key, row] of rows ?? []) {
    if (typeof key !== "string" || !key.startsWith(SERIES_ROW)) continue;
    const series = row as Series;
    const definition = rows?.get(METRIC_ROW + series.metric) as MetricDefinition | undefined;
    if (definition === undefined || isOutOfDate(series, node.nowUs)) continue;
    readings.push(readingOf(definition, series));
  }
  return [...readings, ...restartsOf(node)];
}

/** What a node's telemetry would measure, in the order of its definitions; also what nothing has fed yet. */
export function definedMetrics(node: Node): readonly MetricDefinition[] {
  const rows = [...(node.tables.get(METRICS_TABLE)?.rows ?? [])];
  const definitions = rows.filter(([key]) => typeof key === "string" && key.startsWith(METRIC_ROW));
  // Metrics without an event count errors, and are of interest only once there is one.
  return definitions.map(([, row]) => row as MetricDefinition).filter(({ event }) => event !== "");
}

function isOutOfDate({ labels, updatedUs }: Series, nowUs: number): boolean {
  return Object.keys(labels).length > 0 && updatedUs < nowUs - RETENTION_US;
}

function readingOf({ id, title, hint, unit, kind }: MetricDefinition, series: Series): MetricReading {
  const { labels, count, histogram, powersOfTwo, updatedUs } = series;
  const value = histogram === undefined ? series.value : quantileOfHistogram(histogram, 0.5);
  return { id, title, hint, unit, kind, labels, value, count, histogram, powersOfTwo, updatedUs };
}

function restartsOf(node: Node): MetricReading[] {
  const readings: MetricReading[] = [];
  // Iterates over the slots directly, because few of a million processes are supervisors.
  for (const process of node.slots) {
    const view = process === undefined ? undefined : readSupervisor(process);
    if (process === undefined || view === undefined) continue;
    const restarts = view.children.reduce((sum, child) => sum + child.restarts, 0);
    if (restarts === 0) continue;
    readings.push({
      ...RESTARTS,
      labels: { supervisor: process.label },
      value: restarts,
      count: restarts,
      histogram: undefined,
      updatedUs: Math.max(...view.children.map((child) => child.lastExit?.atUs ?? 0)),
    });
  }
  return readings;
}

/**
 * The readings of several nodes as one: counters add up, histograms merge without loss, of a gauge the value that was
 * set last wins (at equal times the later list).
 */
export function mergeMetrics(lists: readonly (readonly MetricReading[])[]): readonly MetricReading[] {
  const merged = new Map<string, MetricReading>();
  for (const reading of lists.flat()) {
    const key = seriesKey(reading.id, reading.labels);
    const other = merged.get(key);
    merged.set(key, other === undefined ? reading : mergeTwo(other, reading));
  }
  return Array.from(merged.values());
}

/** One reading per metric: all label sets of a counter or histogram together. A gauge has no total and is left out. */
export function totalsOf(readings: readonly MetricReading[]): readonly MetricReading[] {
  return mergeMetrics([
    readings.filter(({ kind }) => kind !== "gauge").map((reading) => ({ ...reading, labels: {} })),
  ]);
}

function mergeTwo(a: MetricReading, b: MetricReading): MetricReading {
  const count = a.count + b.count;
  const updatedUs = Math.max(a.updatedUs, b.updatedUs);
  if (a.histogram !== undefined && b.histogram !== undefined) {
    const histogram = mergeHistograms(a.histogram, b.histogram);
    const powersOfTwo = addCounts(a.powersOfTwo, b.powersOfTwo);
    return { ...a, value: quantileOfHistogram(histogram, 0.5), count, histogram, powersOfTwo, updatedUs };
  }
  if (a.kind === "counter") return { ...a, value: a.value + b.value, count, updatedUs };
  return { ...(b.updatedUs >= a.updatedUs ? b : a), count, updatedUs };
}
