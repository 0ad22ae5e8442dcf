// Names, units and bucket bounds in the Prometheus and OTLP exports.

import { expect, test } from "vitest";
import { METRICS_TABLE, SERIES_ROW } from "#foundation/telemetry/metric-table.ts";
import { fedSeries } from "#foundation/telemetry/series.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { EXPORT_FORMATS } from "./formats.ts";
import { writeOtlpMetrics } from "./otlp-metrics.ts";
import { writePrometheus } from "./prometheus.ts";
import { inBaseUnit, inRecordedUnit } from "./prometheus-names.ts";

const run = openRun("learning-cluster", 5);
// Agents report their first accuracy after ten tasks, at about 20 s.
run.advance(23_000_000, Number.POSITIVE_INFINITY);

test.each([
  ["raft.leaderless_ms", "ms", "mabeam_raft_leaderless_ms", "mabeam_raft_leaderless_seconds", 1_000],
  ["call.latency", "µs", "mabeam_call_latency_us", "mabeam_call_latency_seconds", 1_000_000],
  ["agents.accuracy", "share", "mabeam_agents_accuracy_share", "mabeam_agents_accuracy_ratio", 1],
  ["cpu", "%", "mabeam_cpu_percent", "mabeam_cpu_ratio", 100],
  ["raft.elections", "", "mabeam_raft_elections", "mabeam_raft_elections", 1],
])("%s in %j is named %s, or %s in base units", (id, unit, recorded, base, divisor) => {
  expect(inRecordedUnit({ id, unit })).toEqual({ name: recorded, divisor: 1 });
  expect(inBaseUnit({ id, unit })).toEqual({ name: base, divisor });
});

test("base units rescale the sum and the bounds of a duration, and keep its counts", () => {
  const samples = (text: string, name: string): number[] =>
    text
      .split("\n")
      .filter((line) => line.startsWith(name))
      .map((line) => Number(line.split(" ").at(-1)));
  const [ms, seconds] = [writePrometheus(run, inRecordedUnit), writePrometheus(run, inBaseUnit)];
  const sums = samples(ms, "mabeam_raft_leaderless_ms_sum");
  expect(sums.length).toBeGreaterThan(0);
  expect(samples(seconds, "mabeam_raft_leaderless_seconds_sum")).toEqual(sums.map((sum) => sum / 1_000));
  expect(samples(seconds, "mabeam_raft_leaderless_seconds_bucket")).toEqual(
    samples(ms, "mabeam_raft_leaderless_ms_bucket"),
  );
  expect(ms).toContain('le="512"');
  expect(seconds).toContain('le="0.512"');
  expect(ms + seconds).not.toMatch(/le="[^"]*(999|0000000)/);
  expect(seconds).not.toMatch(/^mabeam_\w*_ms[_{ ]/m);
});

test("every histogram of every node has the same bounds in Prometheus and OTLP", () => {
  const bySeries = new Map<string, number[]>();
  for (const [, series = "", le] of writePrometheus(run, inRecordedUnit).matchAll(/^(.*),le="([\d.]+)"/gm))
    bySeries.set(series, [...(bySeries.get(series) ?? []), Number(le)]);
  const otlp = Array.from(
    writeOtlpMetrics(run).matchAll(/"explicitBounds":\[(.*?)\]/g),
    ([, bounds]) => bounds,
  );
  expect(bySeries.size).toBeGreaterThan(5);
  expect(otlp).toHaveLength(bySeries.size);
  expect(new Set([...otlp, ...Array.from(bySeries.values(), (bounds) => bounds.join())]).size).toBe(1);
});

test("a recorded value that equals a bound is in that bound's bucket in Prometheus and OTLP", () => {
  const short = openRun("learning-cluster", 5);
  short.advance(100_000, Number.POSITIVE_INFINITY);
  // No scenario is sure to measure exactly a power of two, so the series is put into a node's table.
  const metric = { id: "raft.leaderless_ms", kind: "histogram" };
  const series = fedSeries(metric, { probe: "edge" }, undefined, [256, 0]);
  short.world.nodes[0].tables.get(METRICS_TABLE).rows.set(`${SERIES_ROW}probe`, series);
  expect(writePrometheus(short, inBaseUnit)).toMatch(/"edge",le="0.128"\} 0\n.*"edge",le="0.256"\} 1\n/);
  const [, counts] = /"edge".*?"bucketCounts":(\[.*?\])/.exec(writeOtlpMetrics(short));
  const [, bounds] = /"explicitBounds":(\[.*?\])/.exec(writeOtlpMetrics(short));
  expect(JSON.parse(bounds)[JSON.parse(counts).map(Number).indexOf(1)]).toBe(256);
});

test("OTLP has no metric without data points", () => {
  const noAgents = openRun("supervision-basics", 1);
  noAgents.advance(2_000_000, Number.POSITIVE_INFINITY);
  const text = writeOtlpMetrics(noAgents);
  expect(text).toContain("mabeam.world.processes");
  expect(text).not.toContain('"dataPoints":[]');
  expect(writeOtlpMetrics(run)).toContain("mabeam.world.accuracy");
});

test("base units are offered first", () => {
  const ids = EXPORT_FORMATS.map(({ id }) => id).filter((id) => id.startsWith("prometheus"));
  expect(ids).toEqual(["prometheus-base-units", "prometheus"]);
});
