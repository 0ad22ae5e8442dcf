/** A feature's metrics. They live in each node's telemetry, so cards, exports and alert rules treat them like the platform's. */

import { whyBadEventName } from "#analysis/narration/event-names.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { ScenarioChart } from "#beam/world/scenario.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import {
  type MetricDefinition,
  type MetricReading,
  mergeMetrics,
  quantilesOf,
  readMetrics,
} from "#foundation/telemetry/index.ts";
import { readableUnit } from "#mabeam/tuning/model/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { MetricOption } from "../feature-options.ts";
import { DOTTED_NAME, entriesOf, requireTypes } from "./options.ts";

/** Those that `recordMetric` feeds, by an event of this prefix that never enters the trace. */
export const METRIC_NAMES = defineHook<string>("metric_names");
export const METRIC_EVENT = "metric:";

export function metricDefinitions(
  where: string,
  metrics: Readonly<Record<string, MetricOption>> | undefined,
): readonly MetricDefinition[] {
  return entriesOf(where, metrics).map(([id, option]) => {
    refuseUnknown(`${where}: ${id}`, option, ["kind", "title", "unit", "event", "field"]);
    requireTypes(`${where}: ${id}`, option, "string", ["title", "unit", "event", "field"]);
    const problem = problemWith(id, option);
    if (problem !== undefined) throw new Error(`${where}: ${problem}`);
    const { kind, title = id, unit = "", event, field } = option;
    const source =
      event === undefined
        ? { event: METRIC_EVENT + id, value: "value" }
        : { event, ...(field && { value: field }) };
    const hint = event === undefined ? `Recorded as ${id}.` : `From the event ${event}.`;
    return { id, title, hint, kind, unit, ...source };
  });
}

function problemWith(id: string, { kind, event, field }: MetricOption): string | undefined {
  if (!DOTTED_NAME.test(id)) return `"${id}" must be lower-case words joined by dots, such as cache.hits`;
  if (!["counter", "gauge", "histogram"].includes(kind))
    return `the kind of ${id} must be counter, gauge or histogram`;
  if (event === undefined) return field === undefined ? undefined : `${id} has a field but no event`;
  return kind !== "counter" && field === undefined
    ? `${id} needs the field of ${event} that holds its value`
    : whyBadEventName(event);
}

/** A histogram reads a time of 0 as its lowest bucket, which is below the clock's resolution of 1 µs. */
export const withoutSubMicroseconds = (ms: number): number => (ms > 0 && ms < 0.001 ? 0 : ms);

/** A counter's total, a gauge's value by node, or a histogram's quantiles, over the nodes that are up. */
function linesOf(
  { id, kind, unit }: MetricDefinition,
  nodes: readonly Node[],
): Readonly<Record<string, number>> {
  const on = (node: Node): readonly MetricReading[] => readMetrics(node).filter((one) => one.id === id);
  if (kind === "gauge")
    return Object.fromEntries(nodes.flatMap((node) => on(node).map(({ value }) => [node.name, value])));
  const [merged] = mergeMetrics(nodes.map(on));
  if (kind === "counter") return { total: merged?.value ?? 0 };
  const quantiles = Object.entries<number>((merged && quantilesOf(merged)) ?? {});
  return Object.fromEntries(
    quantiles.map(([name, value]) => [name, unit === "ms" ? withoutSubMicroseconds(value) : value]),
  );
}

export function chartOf(metric: MetricDefinition): ScenarioChart {
  const { id, title, unit, kind } = metric;
  const read = (nodes: readonly Node[]) => linesOf(metric, nodes);
  if (kind !== "counter") return { id, title, unit, kind: "level", read };
  return { id, title, unit: `${unit} per s`.trim(), kind: "count", read };
}

export function summarizeMetrics(metrics: readonly MetricDefinition[], nodes: readonly Node[]): object {
  return Object.fromEntries(
    metrics.map((metric) => {
      const lines = linesOf(metric, nodes);
      return [metric.id, metric.kind === "counter" ? lines["total"] : lines];
    }),
  );
}

/** What the short summary calls each metric. A title that two metrics share would name neither. */
export function summaryLabels(
  metrics: readonly MetricDefinition[],
): readonly (readonly [id: string, label: string, scale: number])[] {
  return metrics.map(({ id, title, kind, unit: recorded }) => {
    const { unit, scale } = readableUnit(recorded);
    const name = metrics.some((other) => other.id !== id && other.title === title) ? id : title;
    const notes = [unit, kind === "histogram" ? "whole run" : ""].filter(Boolean);
    return [id, notes.length === 0 ? name : `${name} (${notes.join(", ")})`, scale];
  });
}
