// Metrics whose names would clash in an export each keep a series of their own.

import { expect, test } from "vitest";
import { writeOtlpMetrics } from "#analysis/exports/otlp-metrics.ts";
import { writePrometheus } from "#analysis/exports/prometheus.ts";
import { inBaseUnit, inRecordedUnit } from "#analysis/exports/prometheus-names.ts";
import { metricRows } from "#dashboard/pages/telemetry/view/metric-rows.ts";
import { defineFeature } from "../index.ts";
import { definePlatform, recordMetric } from "./platform.ts";
import { runPlatform, scripted, sleepUntil } from "./testkit/platform.ts";

const metrics = {
  "cache.hit_rate": { kind: "gauge" },
  "cache_hit.rate": { kind: "gauge" },
  "cache_hit.rate_2": { kind: "gauge" },
  "node.up": { kind: "gauge" },
  "world.processes": { kind: "gauge", unit: "workers" },
  "job.size": { kind: "histogram" },
  "job.size_count": { kind: "gauge" },
  "job.wait_ms": { kind: "gauge", unit: "ms" },
  "job.wait_s": { kind: "gauge", unit: "s" },
};
const recorder = scripted(function* (ctx) {
  yield* sleepUntil(ctx, 100);
  for (const [i, id] of Object.keys(metrics).entries()) recordMetric(ctx, id, 10 + i);
});
const platform = definePlatform({ features: [defineFeature({ id: "mine", metrics, services: [recorder] })] });
const { run } = await runPlatform(platform, { until: "1s" });

test.each([inBaseUnit, inRecordedUnit])("no line of a scrape repeats a series (%#)", (naming) => {
  const lines = writePrometheus(run, naming).split("\n");
  const series = lines.filter((line) => !line.startsWith("#")).map((line) => line.replace(/ \S+$/, ""));
  expect(series.filter((one, i) => series.indexOf(one) !== i)).toEqual([]);
  expect(lines).toEqual(
    expect.arrayContaining([
      'mabeam_cache_hit_rate{node="n1"} 10',
      'mabeam_cache_hit_rate_3{node="n1"} 11',
      'mabeam_cache_hit_rate_2{node="n1"} 12',
      'mabeam_node_up{node="n1"} 1',
      'mabeam_node_up_2{node="n1"} 13',
      'mabeam_job_size_count{node="n1"} 1',
      'mabeam_job_size_count_2{node="n1"} 16',
    ]),
  );
});

test("OTLP keeps a user's metric apart from the world's, and writes its unit in UCUM", () => {
  const [world, n1] = JSON.parse(writeOtlpMetrics(run)).resourceMetrics.map(
    (one) => one.scopeMetrics[0].metrics,
  );
  expect(n1.filter(({ name }) => world.some((other) => other.name === name))).toEqual([]);
  expect(n1).toContainEqual(expect.objectContaining({ name: "mabeam.world.processes_2", unit: "{workers}" }));
});

test("the Telemetry page reads each metric from its own series", () => {
  const rows = metricRows(run, []);
  const onFirstNode = (id: string) => rows.find((row) => row.id === id).readByNode(run.samples.at(-1))["n1"];
  expect(["cache.hit_rate", "cache_hit.rate", "node.up", "job.wait_s"].map(onFirstNode)).toEqual([
    10, 11, 13, 18,
  ]);
});
