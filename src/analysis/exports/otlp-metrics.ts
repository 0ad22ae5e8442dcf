/**
 * The metrics as OTLP (MetricsData as JSON; what a collector takes at /v1/metrics): one resource per node with all its
 * series, and one for the run as a whole with the samples at whole virtual seconds.
 *
 * Counters are monotonic cumulative sums since the start of the run, histograms have explicit bounds. A metric without
 * data points is left out.
 */

import { ENGINE_VERSION } from "#beam/world/engine.ts";
import type { Run } from "../run/run.ts";
import type { Sample } from "../run/samples.ts";
import type { WorldGauge } from "./exported-ids.ts";
import { bucketsOf } from "./histogram-buckets.ts";
import { listSamples, type MetricRow, uniqueSeriesByNode } from "./metric-rows.ts";
import { attribute, nanosText, resourceOf } from "./otlp-time.ts";

/** AggregationTemporality of the protocol: since a fixed start. */
const CUMULATIVE = 2;

export function writeOtlpMetrics(run: Run): string {
  const { world } = run;
  const scope = { name: "mabeam.telemetry", version: ENGINE_VERSION };
  const rows = uniqueSeriesByNode(run);
  const perNode = world.nodes.map(({ name }) => ({
    resource: resourceOf(run, name),
    scopeMetrics: [
      {
        scope,
        metrics: metricsOf(
          rows.filter(({ node }) => node === name),
          world.nowUs,
        ),
      },
    ],
  }));
  const whole = {
    resource: resourceOf(run, "world"),
    scopeMetrics: [{ scope, metrics: samplesOf(listSamples(run)) }],
  };
  return `${JSON.stringify({ resourceMetrics: [whole, ...perNode] })}\n`;
}

function metricsOf(rows: readonly MetricRow[], nowUs: number): unknown[] {
  const byId = Map.groupBy(rows, ({ id }) => id);
  return Array.from(byId.values(), (series) => {
    const { id, title, hint, unit, kind } = series[0] as MetricRow;
    const head = {
      name: `mabeam.${id}`,
      description: `${title}: ${hint}`,
      unit: toUcum(unit),
    };
    const dataPoints = series.map((row) => pointOf(row, nowUs));
    if (kind === "gauge") return { ...head, gauge: { dataPoints } };
    const aggregationTemporality = CUMULATIVE;
    if (kind === "histogram") return { ...head, histogram: { dataPoints, aggregationTemporality } };
    return { ...head, sum: { dataPoints, aggregationTemporality, isMonotonic: true } };
  });
}

function pointOf({ labels, histogram, powersOfTwo, value, kind }: MetricRow, nowUs: number): unknown {
  const attributes = Object.entries(labels).map(([name, text]) => attribute(name, text));
  const times = {
    timeUnixNano: nanosText(nowUs),
    ...(kind === "gauge" ? {} : { startTimeUnixNano: nanosText(0) }),
  };
  if (histogram === undefined) return { attributes, ...times, asDouble: value };
  const { bounds, counts } = bucketsOf(histogram, powersOfTwo);
  const { count, sum, min, max } = histogram;
  return {
    attributes,
    ...times,
    count: String(count),
    sum,
    ...(count === 0 ? {} : { min, max }),
    explicitBounds: bounds,
    bucketCounts: counts.map(String),
  };
}

function samplesOf(samples: readonly Sample[]): unknown[] {
  const gauge = (
    name: WorldGauge,
    unit: string,
    description: string,
    value: (sample: Sample) => number | undefined,
  ) => {
    const dataPoints = samples.flatMap((sample) => {
      const asDouble = value(sample);
      return asDouble === undefined ? [] : [{ timeUnixNano: nanosText(sample.atUs), asDouble }];
    });
    return { name: `mabeam.world.${name}`, description, unit, gauge: { dataPoints } };
  };
  return [
    gauge("processes", "{processes}", "Live processes on all nodes.", ({ processes }) => processes),
    gauge("messages_waiting", "{messages}", "Messages in all mailboxes.", ({ mailboxTotal }) => mailboxTotal),
    gauge(
      "messages_sent",
      "{messages}",
      "Messages sent between nodes so far.",
      ({ messagesSent }) => messagesSent,
    ),
    gauge(
      "messages_lost",
      "{messages}",
      "Messages lost between nodes so far.",
      ({ messagesLost }) => messagesLost,
    ),
    gauge(
      "commit_index",
      "{entries}",
      "Highest commit index of the replicated log.",
      ({ committed }) => committed,
    ),
    gauge("accuracy", "1", "Validation accuracy, mean over the agents.", ({ accuracy }) => accuracy?.mean),
  ].filter((metric) => metric.gauge.dataPoints.length > 0);
}

// Writes a metric's unit in UCUM, the code for units that OTLP requires.

const CODES = new Map([
  ["", ""],
  ["share", "1"],
  ["ratio", "1"],
  ["×", "1"],
  ["percent", "%"],
  ["ppm", "[ppm]"],
  ["seconds", "s"],
  ["milliseconds", "ms"],
  ["microseconds", "us"],
  ["minutes", "min"],
  ["hours", "h"],
  ["bytes", "By"],
  ["°C", "Cel"],
]);

const CODE = /^(?:1|%|min|h|d|[nucmkMG]?(?:s|m|g|L|W|J|V|A|K|Pa|Hz)|(?:[kMGT]|[KMGT]i)?(?:By|bit))$/;

/** Words that are no unit, such as "credits", become an annotation: `{credits}`. A rate is `{credits}/s`. */
export function toUcum(unit: string): string {
  const [, counted, per] = /^(.*?)\s*(?:\/|\bper\s)\s*(.+)$/.exec(unit) ?? [];
  if (counted !== undefined && per !== undefined) return `${toUcum(counted)}/${toUcum(per)}`;
  const text = unit.trim();
  // In UCUM, B is the bel.
  const code = text.replace(/^[µμ]/, "u").replace(/^KB$/, "kB").replace(/B$/, "By");
  return CODES.get(text) ?? (CODE.test(code) ? code : `{${text.replace(/[^!-z|~]+/g, "_")}}`);
}
