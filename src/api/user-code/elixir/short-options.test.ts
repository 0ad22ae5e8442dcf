// @module-tag slow

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { readIncidents } from "#analysis/incident/read-incident.ts";
import { resultCard } from "#analysis/incident/result-card.ts";
import { findCommonMistakes } from "#analysis/run/mistakes.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { readStatus } from "#mabeam/platform/index.ts";
import { readOutcomeTotals } from "#mabeam/platform/slo/totals.ts";
import { runCommand } from "#testing/testkit/released.ts";
import { scenarioOfElixir } from "./load-elixir.ts";
import { playTeam } from "./testkit/play-team.ts";

const JOBS = readFileSync("examples/job-queue.ex", "utf8");
const ALL_DOWN = ["n1", "n2", "n3"].map((node) => `at 2 s: crash ${node} for 5 s`).join("\n");

/** Its options begin at line 5, and each has a line of its own. */
const service = (functions: string, ...options: string[]): string => `defmodule App.Simulation do
  use MABEAM.Simulation, nodes: 2
  ${functions.replaceAll("\n", ";")}
  def platform_feature, do: [
    ${options.join(",\n")}
  ]
end`;

const RATE = ["per_second: 40", "within_ms: 100"];
const SPAN = [...RATE, "span: [:app, :call]"];
const TUNE = 'tune: ["app.size": [initial: 2, max: 8]]';
const stop = (ms: number): string => `:telemetry.execute([:app, :call, :stop], %{duration: ${ms}_000_000})`;

async function play(text: string, plan = "", parameters = {}) {
  const { run, violation, output } = await playTeam(text, {
    plan,
    parameters: { agentsPerNode: 1, ...parameters },
  });
  const { world } = run;
  return {
    run,
    output,
    /** The clients' totals of all whole seconds until then. */
    totalsAt(seconds: number) {
      run.advance(seconds * 1e6 + 1, Number.POSITIVE_INFINITY);
      expect(violation()).toBeUndefined();
      const all = readTrafficSeconds(run);
      const [sent, succeeded, failed] = (["sent", "succeeded", "failed"] as const).map((name) =>
        sumBy(all, (one) => one[name]),
      ) as [number, number, number];
      return { sent, succeeded, failed, open: sent - succeeded - failed };
    },
    mistakes: () => world.scenario.mistakes?.(world.nodes),
  };
}

describe("the short options", () => {
  const load = (text: string) => scenarioOfElixir({ fileName: "app.ex", text });
  const featureOf = async (text: string) => (await load(text)).features?.find(({ service }) => service);

  it("stand for a setting, a variable, metrics, an objective and the traffic", async () => {
    expect(await featureOf(JOBS)).toMatchObject({
      variables: [{ name: "pool_size", min: 1, max: 32, initial: 2, scale: "log", load: "jobs.sent" }],
      service: {
        metrics: ["jobs.sent", "jobs.latency_ms", "jobs.failed"],
        traffic: { path: "jobs.traffic", max: 5 },
      },
      objectiveIds: ["in_time"],
    });
  });

  it("give way to the long ones, and to the platform's names", async () => {
    const feature = await featureOf(
      service(
        "def request, do: :ok",
        ...RATE,
        'tune: ["app.size": [initial: 2, max: 8], "app.batch_size": [initial: 0.5, max: 1.0]]',
        'settings: ["app.traffic": [initial: 1.0, min: 1.0, max: 20.0]]',
        'variables: [[name: :width, setting: "app.size", objective: [metric: "app.failed"]]]',
      ),
    );
    expect(feature).toMatchObject({
      variables: [
        { name: "app_batch_size", min: 0.05 },
        { name: "width", objective: { metric: "app.failed" } },
      ],
      service: { traffic: { max: 20 } },
    });
  });

  it("change nothing in a file that has their names for its own functions, settings and metrics", async () => {
    const functions = `def per_second, do: 20
      def span, do: [:app, :span]
      def tune, do: Application.get_env(:app, :tune)
      def request, do: :telemetry.execute(span(), %{within_ms: 10 * tune()})
      def workload, do: (Process.sleep(div(1000, per_second())); request(); workload())`;
    const { run, totalsAt, mistakes } = await play(
      service(
        functions,
        'settings: ["app.tune": [initial: 2, min: 1, max: 8]]',
        `metrics: ["app.per_second": [kind: :counter, event: span()],
          "app.span": [kind: :histogram, event: span(), measurement: :within_ms]]`,
        'requests: [sent: "app.per_second", latency: "app.span", within_ms: 100]',
        'variables: [[name: :tune, setting: "app.tune", objective: [metric: "app.span"]]]',
      ),
    );
    // Each of the two nodes sends 20 a second, once it has started.
    expect(totalsAt(3)).toMatchObject({ sent: expect.closeTo(118, -1), failed: 0, open: 0 });
    expect([run.world.nodes.length, mistakes()]).toEqual([2, []]);
    expect(run.world.scenario.features?.find(({ service }) => service)).toMatchObject({
      variables: [{ name: "tune" }],
      service: { metrics: ["app.per_second", "app.span"] },
      objectiveIds: [],
    });
  });

  it.each([
    [["within_ms: 5", "per_second: 0"], 6, "per_second must be a number above 0"],
    [["id: :a", "per_second: 5"], 6, "per_second needs within_ms"],
    [["per_second: 5", "within_ms: :soon"], 6, "within_ms must be a number"],
    [["id: :a", "within_ms: 5"], 6, "within_ms needs requests"],
    [[...RATE, "span: :job"], 7, "span must be a list of atoms"],
    [[...RATE, "span: [:job, :stop]"], 7, "leave out :stop"],
    [["within_ms: 5", "span: [:job]"], 6, "add per_second"],
    [["id: :a", TUNE], 6, "tune needs requests"],
    [[...RATE, "tune: [size: [initial: 2, max: 8]]"], 7, "must be an application and a key"],
    [[...RATE, 'tune: [\n"app.size": [initial: 2]]'], 8, "app.size needs max"],
    [[...RATE, 'tune: ["app.size": [start: 2]]'], 7, "has no option start"],
    [[...RATE, 'tune: ["app.size": [initial: 9, max: 8]]'], 7, "outside min and max"],
    [[...RATE, "tune: :size"], 7, "tune must be a keyword list"],
    [[...RATE, "per_sec: 3"], 7, "there is no option per_sec;"],
  ])("refuse %j at line %i", async (options, line, message) => {
    await expect(load(service("def request, do: :ok", ...options))).rejects.toMatchObject({
      line,
      message: expect.stringContaining(message),
    });
  });

  it.each([
    [
      `def request, do: (Application.get_env(:app, :sise); ${stop(1).replace(":call", ":cal")})`,
      [
        "team.ex:7: span: [:app, :call, :stop] has never been emitted; the nearest event is [:app, :cal, :stop]",
        'team.ex:8: tune: Application.get_env(:app, :size) has never been read; the nearest that was is "app.sise"',
      ],
    ],
    [
      "def children, do: [{Agent, fn -> Application.get_env(:app, :size) end}]\ndef request, do: :telemetry.execute([:app, :call, :stop], %{ms: 1})",
      [
        expect.stringMatching(/:7: .* has no measurement :duration/),
        expect.stringMatching(/:8: .* only while the application started/),
      ],
    ],
    [
      'def request, do: raise("oops")',
      [expect.stringMatching(/^team.ex:3: request\/0 has never succeeded: .*oops/)],
    ],
    [`def request, do: (Application.fetch_env!(:app, :size); ${stop(1)})`, []],
  ])("name what a run shows to be unused in %s", async (functions, expected) => {
    const { totalsAt, mistakes } = await play(service(functions, ...SPAN, TUNE));
    totalsAt(3);
    expect(mistakes()).toEqual(expected);
  });

  it.each([
    "run --until 3s",
    "measure --until 3s --seeds 1 --threads 1",
    "campaign --seeds 1 --threads 1 --faults 1s --healthy 2s",
  ])("make `%s` fail for a setting that is never read", async (command) => {
    const folder = mkdtempSync(join(tmpdir(), "mabeam-mistake-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "app.ex"), service("def request, do: :ok", ...RATE, TUNE));
    const words = [...command.split(" ").toSpliced(1, 0, "app.ex"), "--set", "agentsPerNode=1"];
    const { exitCode, stdout, stderr } = await runCommand(folder, words);
    expect(stdout + stderr).toContain("app.ex:7: tune: Application.get_env(:app, :size) has never been read");
    expect(exitCode).toBe(2);
  });

  it("give a setting a title, with its unit", async () => {
    const text = service("def request, do: :ok", ...RATE, TUNE.replace("size", "flush_ms"));
    expect((await featureOf(text))?.titles?.get("app.flush_ms")).toBe("Flush (ms)");
  });

  it("are not blamed for what only some runs show", () => {
    const wrong = { mistakes: ["unread"] };
    expect(findCommonMistakes([wrong, { mistakes: [] }])).toEqual([]);
    expect(findCommonMistakes([null, {}, wrong])).toEqual(["unread"]);
  });
});

describe("clients outside the cluster", () => {
  it("count an outage of all nodes, and the jobs that were under way", async () => {
    const { run, totalsAt, mistakes } = await play(JOBS, ALL_DOWN);
    expect(totalsAt(2).failed).toBe(0);
    totalsAt(5);
    expect(readStatus(run.world)).toMatchObject({ word: "Down", cause: "no node runs your service" });
    const { failed, open } = totalsAt(10);
    expect(failed).toBeGreaterThan(205);
    expect(failed).toBeLessThan(260);
    expect(open).toBeLessThan(12);
    expect(readOutcomeTotals(run.world.nodes)["in_time"]?.bad).toBeGreaterThanOrEqual(failed);
    expect(mistakes()).toEqual([]);
    expect(run.world.scenario.summarize?.(run.world.nodes, run.world)).toMatchObject({
      application: { "jobs.failed": failed },
    });
  });

  it("lose only a crashed node's open requests, and follow the traffic setting", async () => {
    const plan = "at 2 s: crash n1\nat 3 s: configure app.traffic = 3";
    const text = service("def request, do: Process.sleep(500)", "per_second: 40", "within_ms: 900");
    const { totalsAt } = await play(text.replace("nodes: 2", "nodes: 3"), plan);
    const [before, after] = [totalsAt(5), totalsAt(7)];
    expect(before.failed).toBeGreaterThan(3);
    expect(before.failed).toBeLessThan(14);
    expect(after.failed).toBe(before.failed);
    expect((after.sent - before.sent) / 240).toBeCloseTo(1, 0.7);
  });

  it("fail while a partition cuts them off, and not while it only splits the cluster", async () => {
    const plan =
      "at 1 s: cut n1 from n2 for 2 s\nat 4 s: cut n1 from n3 for 3 s\nat 4 s: cut n2 from n3 for 3 s";
    const { totalsAt } = await play(service("def request, do: :ok", ...RATE), plan);
    expect(totalsAt(4).failed).toBe(0);
    const { failed, open } = totalsAt(9);
    expect([Math.round(failed / 40), open < 3]).toEqual([3, true]);
  });

  it("follow the pods that Kubernetes removes and adds", async () => {
    const text = service("def request, do: (IO.puts(node()); Process.sleep(50))", ...RATE);
    const pods = { with: "kubernetes", nodes: 6, startupSeconds: 2, stabilizationSeconds: 0 };
    const load = { taskEveryMs: 1_500, targetTasksPerSecond: 1.2, examplesPerTask: 16 };
    const plan = "at 7 s: configure agents.task_interval_ms = 300";
    const { totalsAt, output } = await play(text, plan, { ...pods, ...load });
    const servingInSecond = (second: number): number => {
      totalsAt(second - 1);
      const from = output.length;
      totalsAt(second);
      return new Set(output.slice(from)).size;
    };
    expect([1, 7, 14].map(servingInSecond)).toEqual([6, 5, 6]);
    // Only a request that is under way on the pod can be lost with it.
    expect(totalsAt(14)).toMatchObject({ failed: expect.toBeOneOf([0, 1]), open: expect.closeTo(3, -1) });
  });

  it("are not called healthy while their requests hang, before any has timed out", async () => {
    const { run, totalsAt } = await play(service("def request, do: Process.sleep(:infinity)", ...RATE));
    expect(totalsAt(4)).toMatchObject({ succeeded: 0, failed: 0 });
    const { scenario, nodes } = run.world;
    expect(briefLines(run, scenario.summarize?.(nodes, run.world)).slice(0, 2)).toEqual([
      "health at the end: Critical (no request succeeds)",
      "objectives MISSED: Answers within 100 ms",
    ]);
  });

  const half = (failure: string, success = ":ok"): string =>
    `def request, do: if(:rand.uniform(2) == 1, do: (${failure}), else: (Process.sleep(60); ${success}))`;
  const exception = ":telemetry.execute([:app, :call, :exception], %{})";
  const inSpan = (body: string): string => `:telemetry.span([:app, :call], %{}, fn -> {${body}, %{}} end)`;

  it.each([
    ["returns an error", half("{:error, :no}"), RATE],
    ["exits through a link", half("Task.await(Task.async(fn -> exit(:shutdown) end))"), RATE],
    ["raises in its span", half(inSpan('raise("no")'), stop(60)), SPAN],
    ["returns an error from its span", half(inSpan(":error"), stop(60)), SPAN],
    ["emits the exception and returns an error", half(`${exception}; :error`, stop(60)), SPAN],
    ["fails later on another node", half(`Node.spawn(:n1, fn -> ${exception} end)`, stop(60)), SPAN],
  ])("count a request once that %s", async (_, functions, options) => {
    const { sent, failed, open } = (await play(service(functions, ...options))).totalsAt(4);
    expect(failed / sent).toBeCloseTo(0.5, 0.7);
    expect(open).toBeGreaterThanOrEqual(0);
    expect(open).toBeLessThan(6);
  });

  it.each([
    ["blocks", half("Process.sleep(:infinity)"), RATE],
    ["is lost before its span ends", half(":ok", stop(60)), SPAN],
  ])("give up a request that %s after 5 s", async (_, functions, options) => {
    const { totalsAt } = await play(service(functions, ...options));
    expect(totalsAt(5).failed).toBe(0);
    expect(totalsAt(8).failed / 48).toBeCloseTo(1, 0.1);
  });
});

it("with clients on the nodes, an outage is told as not counted", async () => {
  const workload = `def workload, do: (Process.sleep(50); :telemetry.span([:app, :call], %{}, fn -> {:ok, %{}} end); workload())`;
  const text = service(workload, "span: [:app, :call]", "within_ms: 100").replace("nodes: 2", "nodes: 3");
  const { run, totalsAt } = await play(text, ALL_DOWN);
  totalsAt(4);
  expect(readStatus(run.world)).toMatchObject({
    word: "Down",
    cause: expect.stringContaining("not counted"),
  });
  expect(readIncidents(run).at(-1)?.impact?.unserved).toMatchObject({ isDown: true });
  expect(totalsAt(11).failed).toBe(0);
  expect(readIncidents(run).map(resultCard)).toContainEqual(
    expect.objectContaining({
      tone: "warning",
      title: "Nothing was served for 5.0 s.",
      detail: expect.stringContaining("Your clients were down too, so failures were not counted."),
    }),
  );
  expect(readOutcomeTotals(run.world.nodes)["in_time"]).toMatchObject({ bad: 0 });
});
