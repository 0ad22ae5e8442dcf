// @module-tag slow

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { EXPORTS, exportRun } from "#analysis/exports/exports.ts";
import { formatNumber } from "#analysis/figures/numbers.ts";
import { Run } from "#analysis/run/run.ts";
import { briefLines, detailLines } from "#cli/summary-brief.ts";
import { runCommand } from "#testing/testkit/released.ts";
import { settingsOf } from "../../options.ts";
import { loadCode } from "../load.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const MODEL =
  /.{0,60}(\bdigit|classifier|learning.rate|momentum|weight.decay|(?<!registry )accuracy).{0,60}/gi;

async function reportsOf(fileName: string, text: string, seconds: number) {
  const scenario = fileName.endsWith(".ts")
    ? loadCode({ fileName, text })
    : await scenarioOfElixir({ fileName, text });
  const run = new Run({ ...settingsOf(scenario, { parameters: { agentsPerNode: 1 } }), isLean: false });
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  const summary = run.world.scenario.summarize?.(run.world.nodes, run.world);
  const texts = { brief: briefLines(run, summary).join("\n"), details: detailLines(run, summary).join("\n") };
  return { run, summary, texts };
}

it.each(["job-queue.ex", "tuned-cache.ex", "own-service.ts"])(
  "no summary or export of %s names the digit classifier",
  async (name) => {
    const { run, summary, texts } = await reportsOf(name, readFileSync(`examples/${name}`, "utf8"), 3);
    // Programs read the summary's data, so it keeps its fields.
    expect(Object.keys(summary as object)).toContain("accuracy");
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
  },
);

const NANOSECONDS = `defmodule App.Simulation do
  use MABEAM.Simulation, nodes: 3
  def request, do: :telemetry.span([:app, :call], %{}, fn -> {Process.sleep(5 * Application.get_env(:app, :size)), %{}} end)
  def platform_feature, do: [
    per_second: 90, settings: ["app.size": [initial: 12, min: 1, max: 20]],
    metrics: ["app.latency": [kind: :histogram, unit: "ns", event: [:app, :call, :stop], measurement: :duration]],
    requests: [latency: "app.latency", within_ms: 400],
    variables: [[name: :size, setting: "app.size", objective: [metric: "app.latency"]]]
  ]
end`;

it("a latency in nanoseconds is told in milliseconds", async () => {
  const { texts } = await reportsOf("app.ex", NANOSECONDS, 10);
  expect(texts.brief).toMatch(/mean app\.latency [\d.]+ ms/);
  expect(texts.brief).not.toMatch(/\bns\b|\d{7}/);
  expect(texts.details).toMatch(/app\.latency \(ms\) 6\d(\.\d)? →/);
  expect(texts.details).toMatch(/app\.latency \(ms\):\n +p50: \d\d(\.\d+)?\n/);
  expect(texts.details).not.toMatch(/\bns\b|\d{7}/);
  expect(formatNumber(62_500_000, "ns")).toBe("62.5\u00a0ms");
});

it("so is an interest's limit", async () => {
  const text = NANOSECONDS.replace(
    /variables: .*/,
    `variables: [[name: :size, setting: "app.size"]], interests: [fast: [metric: "app.latency", limit: 62_500_000]]`,
  );
  const { texts } = await reportsOf("app.ex", text, 8);
  expect(texts.details).toMatch(/unit: ms\n.*\n +limit: 62\.5\n| ms +minimize +62\.5 /);
  expect(texts.brief + texts.details).not.toMatch(/\bns\b|\d{7}/);
});

it("an answer that takes no time is told as 0 ms, and the platform's cache is named as such", async () => {
  const text = `defmodule App.Simulation do
    use MABEAM.Simulation, nodes: 1
    def request, do: :telemetry.execute([:app, :call, :stop], %{duration: 0})
    def platform_feature, do: [per_second: 20, within_ms: 100, span: [:app, :call]]
  end`;
  const { texts } = await reportsOf("app.ex", text, 2);
  expect(texts.brief).toContain("p50 0, p90 0");
  expect(texts.details).toMatch(/^platform's config clients:\n +cache hits/m);
});

it.each([
  ["run", /^your service, seed 42: passed/],
  ["measure --seeds 1 --threads 1", /cache\.hits/],
])("`%s` on a service without requests tells of that service only", async (command, expected) => {
  const words = command.split(" ").toSpliced(1, 0, "examples/own-service.ts");
  const { stdout } = await runCommand(process.cwd(), [...words, "--until", "2s", "--set", "nodes=1"]);
  expect(stdout).toMatch(expected);
  expect(stdout).not.toMatch(/accuracy|training/i);
});
