import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { EXPORTS, exportRun } from "../../analysis/exports/exports.ts";
import { formatNumber } from "../../analysis/figures/numbers.ts";
import { briefLines } from "../../cli/summary-brief.ts";
import { summaryLines } from "../../cli/summary-text.ts";
import { playTeam } from "./testkit/play-team.ts";

const MODEL =
  /.{0,60}(\bdigit|classifier|learning.rate|momentum|weight.decay|(?<!registry )accuracy).{0,60}/gi;

async function reportsOf(text: string, seconds: number, plan = "") {
  const { run } = await playTeam(text, { plan, parameters: { agentsPerNode: 1 } });
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  const { scenario, nodes } = run.world;
  const summary = scenario.summarize?.(nodes, run.world);
  const texts = { brief: briefLines(run, summary).join("\n"), details: summaryLines(summary).join("\n") };
  return { run, texts: { ...texts, json: JSON.stringify(summary) } };
}

it.each(["job-queue.ex"])("no summary or export of %s names the digit classifier", async (name) => {
  const { run, texts } = await reportsOf(readFileSync(`examples/${name}`, "utf8"), 3);
  const files = EXPORTS.flatMap(({ id }) => {
    const file = exportRun(run, id);
    return file.ok ? [[id, file.value.text] as const] : [];
  });
  expect(files.map(([id]) => id)).toEqual(expect.arrayContaining(["html", "samples-csv", "prometheus"]));
  // A journal has every parameter of the platform, because it replays the run. A trace has every message.
  const told = [...Object.entries(texts), ...files]
    .filter(([id]) => !["journal", "perfetto", "shiviz", "otlp-traces"].includes(id))
    .map(([id, text]) => [id, text.replace(/"parameters":\{.*?\}/, "")] as const);
  const found = told.flatMap(([id, text]) =>
    [...new Set(text.match(MODEL))].slice(0, 6).map((hit) => `${id}: ${hit}`),
  );
  expect(found).toEqual([]);
});

it("a latency in nanoseconds is told in milliseconds", async () => {
  const text = `defmodule App.Simulation do
    use MABEAM.Simulation, nodes: 3
    def request, do: :telemetry.span([:app, :call], %{}, fn -> {Process.sleep(5 * Application.get_env(:app, :size)), %{}} end)
    def platform_feature, do: [
      per_second: 90, settings: ["app.size": [initial: 12, min: 1, max: 20]],
      metrics: ["app.latency": [kind: :histogram, unit: "ns", event: [:app, :call, :stop], measurement: :duration]],
      requests: [latency: "app.latency", within_ms: 400],
      variables: [[name: :size, setting: "app.size", objective: [metric: "app.latency"]]]
    ]
  end`;
  const { texts } = await reportsOf(text, 10);
  expect(texts.brief).toMatch(/mean app\.latency [\d.]+ ms/);
  expect(texts.brief).not.toMatch(/\bns\b|\d{7}/);
  expect(texts.details).toMatch(/app\.latency \(ms\) 6\d(\.\d)? →/);
  expect(formatNumber(62_500_000, "ns")).toBe("62.5\u00a0ms");
});
