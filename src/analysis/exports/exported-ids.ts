/**
 * The id under which each metric is exported, so that no two metrics share a series.
 *
 * Prometheus names are made by joining words with `_` and adding a unit and a suffix, so `cache.hit_rate` and `cache_hit.rate`
 * would get one name. The metric that is defined first keeps it, and the other is exported as `cache_hit.rate_2`.
 */

import type { World } from "#beam/world/world.ts";
import {
  definedMetrics,
  type MetricDefinition,
  RESTARTS,
  UNKNOWN_EVENTS,
  UNUSABLE_VALUES,
} from "#foundation/telemetry/index.ts";
import { inBaseUnit, inRecordedUnit } from "./prometheus-names.ts";

type Metric = Pick<MetricDefinition, "id" | "unit" | "kind">;

/** The series that a scrape reads from the world itself, without the prefix `mabeam_`. */
const WORLD_SERIES = [
  "run_info",
  "virtual_time_seconds",
  "events_total",
  "node_up",
  "processes",
  "mailbox_messages",
  "network_messages_sent_total",
  "network_messages_lost_total",
  "health_condition",
] as const;

/** The gauges that OTLP has for the run as a whole, without the prefix `mabeam.world.`. */
const WORLD_GAUGES = [
  "processes",
  "messages_waiting",
  "messages_sent",
  "messages_lost",
  "commit_index",
  "accuracy",
] as const;

export type WorldSeries = (typeof WORLD_SERIES)[number];
export type WorldGauge = (typeof WORLD_GAUGES)[number];

const SUFFIXES = { gauge: [""], counter: ["_total"], histogram: ["", "_bucket", "_sum", "_count"] };

/** The names that a metric takes in any of the exports. */
function listNames(metric: Metric): readonly string[] {
  const stems = [inRecordedUnit(metric).name, inBaseUnit(metric).name];
  return [`mabeam.${metric.id}`, ...stems.flatMap((stem) => SUFFIXES[metric.kind].map((end) => stem + end))];
}

/** The new id of each metric whose names are taken by the world or by an earlier metric. */
function renameClashing(metrics: readonly Metric[]): ReadonlyMap<string, string> {
  const taken = new Set([
    ...WORLD_SERIES.map((name) => `mabeam_${name}`),
    ...WORLD_GAUGES.map((name) => `mabeam.world.${name}`),
  ]);
  const claim = (metric: Metric): boolean => {
    const names = listNames(metric);
    if (names.some((name) => taken.has(name))) return false;
    for (const name of names) taken.add(name);
    return true;
  };
  const renamed = new Map<string, string>();
  // All others have claimed their names by now, so a number takes nobody's own name.
  for (const metric of metrics.filter((one) => !claim(one))) {
    let number = 2;
    while (!claim({ ...metric, id: `${metric.id}_${number}` })) number += 1;
    renamed.set(metric.id, `${metric.id}_${number}`);
  }
  return renamed;
}

const renamedByWorld = new WeakMap<World, ReadonlyMap<string, string>>();

export function readExportedId(world: World, id: string): string {
  let renamed = renamedByWorld.get(world);
  if (renamed === undefined) {
    const defined = new Map(world.nodes.flatMap(definedMetrics).map((one) => [one.id, one]));
    renamed = renameClashing([RESTARTS, UNKNOWN_EVENTS, UNUSABLE_VALUES, ...defined.values()]);
    // Every node has the same definitions, but only while its telemetry server runs.
    if (defined.size > 0) renamedByWorld.set(world, renamed);
  }
  return renamed.get(id) ?? id;
}
