/**
 * A run's metrics as rows for the exporters: aggregated over all nodes, as the Telemetry page shows them, and per node
 * with all labels, as a collector would scrape them.
 */

import { type MetricReading, mergeMetrics, quantilesOf, readMetrics } from "#foundation/telemetry/index.ts";
import { hidesModel, isHiddenMetric } from "#mabeam/platform/index.ts";
import type { Run } from "../run/run.ts";
import type { Sample } from "../run/samples.ts";
import { readExportedId } from "./exported-ids.ts";

export interface MetricRow extends MetricReading {
  /** "n3", or "all" for the nodes together. */
  readonly node: string;
}

function withoutHidden(
  { world }: Pick<Run, "world">,
  readings: readonly MetricReading[],
): readonly MetricReading[] {
  return readings.filter(({ id }) => !isHiddenMetric(world.nodes, id));
}

/** The run's samples, without the accuracy of a model that it leaves out. */
export function listSamples({ world, samples }: Run): readonly Sample[] {
  return hidesModel(world.nodes) ? samples.map((sample) => ({ ...sample, accuracy: undefined })) : samples;
}

/** All nodes together, one row per metric. */
export function metricsTogether(run: Run): readonly MetricRow[] {
  return withoutHidden(run, run.metrics()).map((reading) => ({ ...reading, node: "all" }));
}

/** Every series of every node that is up. */
export function metricsByNode({ world }: Run): readonly MetricRow[] {
  return world.nodes.flatMap((node) =>
    node.up
      ? withoutHidden({ world }, readMetrics(node)).map((reading) => ({ ...reading, node: node.name }))
      : [],
  );
}

/** As `metricsByNode`, with one row per label set: collectors reject duplicates, such as two supervisors with one label. The ids are the exported ones. */
export function uniqueSeriesByNode({ world }: Pick<Run, "world">): readonly MetricRow[] {
  return world.nodes.flatMap((node) =>
    node.up
      ? mergeMetrics([withoutHidden({ world }, readMetrics(node))]).map((reading) => ({
          ...reading,
          id: readExportedId(world, reading.id),
          node: node.name,
        }))
      : [],
  );
}

export interface RowFigures {
  readonly sum: number;
  readonly min: number;
  readonly max: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
}

/** Summarises a histogram in six numbers; undefined for counters, gauges and empty histograms. */
export function figuresOf(row: MetricReading): RowFigures | undefined {
  const quantiles = quantilesOf(row);
  const { histogram } = row;
  if (histogram === undefined || quantiles === undefined || histogram.count === 0) return undefined;
  return { sum: histogram.sum, min: histogram.min, max: histogram.max, ...quantiles };
}
