/**
 * The metrics of a world at one moment, as Prometheus would scrape them. A run may keep one for every second, so the
 * values are packed and histograms are expanded into their series only on demand.
 *
 * Invariants: counters end in `_total`; a histogram has cumulated buckets up to `+Inf`, `_sum` and `_count`.
 */

import type { World } from "#beam/world/world.ts";
import { readConditions } from "#foundation/health/index.ts";
import type { WorldSeries } from "./exported-ids.ts";
import { bucketsOf } from "./histogram-buckets.ts";
import { type MetricRow, uniqueSeriesByNode } from "./metric-rows.ts";
import { type PackedNumbers, packNumbers, unpackNumbers } from "./packed-numbers.ts";
import type { Naming } from "./prometheus-names.ts";

export type LabelPair = readonly [name: string, value: string];

export interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: "counter" | "gauge" | "histogram";
  readonly labels: readonly LabelPair[];
  /** Of a histogram. */
  readonly bounds?: readonly number[];
}

export interface Scrape {
  readonly metrics: readonly Metric[];
  /** In the order of `metrics`: one value each, or a histogram's buckets, count and sum. */
  readonly values: PackedNumbers;
}

export interface ScrapedSeries {
  readonly metric: Metric;
  readonly name: string;
  readonly labels: readonly LabelPair[];
  readonly value: number;
}

type Reading = readonly [Metric, ...values: number[]];

/** The metrics of each world's last scrape, which the next one shares. */
const known = new WeakMap<World, { byKey: ReadonlyMap<string, Metric>; metrics: readonly Metric[] }>();

export function scrape(world: World, naming: Naming): Scrape {
  const readings = [
    ...worldReadings(world),
    ...uniqueSeriesByNode({ world }).map((row) => readingOf(row, naming)),
  ];
  const [before, now] = [known.get(world), new Map<string, Metric>()];
  const values: number[] = [];
  const listed = readings.map(([metric, ...own]) => {
    const key = `${metric.name}\n${metric.labels.join("\n")}`;
    const shared = before?.byKey.get(key) ?? metric;
    now.set(key, shared);
    values.push(...own);
    return shared;
  });
  const isSame =
    before?.metrics.length === listed.length && listed.every((one, i) => one === before.metrics[i]);
  const metrics = isSame ? before.metrics : listed;
  known.set(world, { byKey: now, metrics });
  return { metrics, values: packNumbers(values) };
}

export function seriesOf(
  { metrics, values: packed }: Scrape,
  isWanted: (name: string) => boolean = () => true,
): readonly ScrapedSeries[] {
  const values = unpackNumbers(packed);
  const series: ScrapedSeries[] = [];
  let at = 0;
  for (const metric of metrics) {
    const { labels, bounds } = metric;
    const add = (suffix: string, offset: number, ...more: LabelPair[]): void => {
      const name = metric.name + suffix;
      if (isWanted(name))
        series.push({ metric, name, labels: [...labels, ...more], value: values[at + offset] as number });
    };
    if (bounds === undefined) add("", 0);
    else {
      if (isWanted(`${metric.name}_bucket`))
        for (const [i, bound] of [...bounds, "+Inf"].entries()) add("_bucket", i, ["le", String(bound)]);
      add("_sum", bounds.length + 1);
      add("_count", bounds.length);
    }
    at += bounds === undefined ? 1 : bounds.length + 2;
  }
  return series;
}

/** What the kernel and the network count themselves, and what the health monitors have found. */
function worldReadings(world: World): readonly Reading[] {
  const { nodes, network } = world;
  const of = (
    name: WorldSeries,
    help: string,
    labels: Readonly<Record<string, string>>,
    value: number,
  ): Reading => [
    {
      name: `mabeam_${name}`,
      help,
      type: name.endsWith("_total") ? "counter" : "gauge",
      labels: Object.entries(labels),
    },
    value,
  ];
  const links = nodes.flatMap((from) =>
    nodes
      .filter((to) => to !== from)
      .map((to) => ({ labels: { from: from.name, to: to.name }, link: network.link(from.index, to.index) })),
  );
  return [
    of(
      "run_info",
      "Identifies the exported run.",
      { scenario: world.scenario.id, seed: String(world.seed) },
      1,
    ),
    of("virtual_time_seconds", "Virtual time since the start of the run.", {}, world.nowUs / 1_000_000),
    of("events_total", "Events handled since the start of the run.", {}, world.events),
    ...nodes.flatMap(({ name: node, up, processCount, slots }) => [
      of("node_up", "1 while the node is up.", { node }, Number(up)),
      of("processes", "Living processes.", { node }, processCount),
      of(
        "mailbox_messages",
        "Messages waiting in mailboxes.",
        { node },
        slots.reduce((sum, process) => sum + (process?.mailboxLength ?? 0), 0),
      ),
    ]),
    ...links.flatMap(({ labels, link }) => [
      of("network_messages_sent_total", "Messages sent over a link.", labels, link.sent),
      of("network_messages_lost_total", "Messages lost on a link.", labels, link.lost),
    ]),
    ...nodes.flatMap((node) =>
      readConditions(node, world.nowUs).map(({ rule, subject, value }) =>
        of(
          "health_condition",
          "What a node's health monitor finds wrong; present only while it lasts.",
          { node: node.name, condition: rule, subject },
          value,
        ),
      ),
    ),
  ];
}

function readingOf(row: MetricRow, naming: Naming): Reading {
  const { name, divisor } = naming(row);
  const metric: Metric = {
    name: row.kind === "counter" ? `${name}_total` : name,
    help: `${row.title}: ${row.hint}`,
    type: row.kind,
    labels: [["node", row.node], ...Object.entries(row.labels).map(ownLabel)],
  };
  const { histogram } = row;
  if (histogram === undefined) return [metric, row.value / divisor];
  const { bounds, counts } = bucketsOf(histogram, row.powersOfTwo, divisor);
  let total = 0;
  const cumulated = bounds.map((_, i) => {
    total += counts[i] as number;
    return total;
  });
  return [{ ...metric, bounds }, ...cumulated, histogram.count, histogram.sum / divisor];
}

/** A label of the metric itself that has the name of ours is renamed, as Prometheus does. */
function ownLabel([name, value]: LabelPair): LabelPair {
  const valid = name.replace(/[^a-zA-Z0-9_]/g, "_").replace(/^(?=\d)/, "_");
  return [name === "node" || name === "le" ? `exported_${name}` : valid, value];
}
