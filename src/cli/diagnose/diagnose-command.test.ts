// @module-tag slow

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import type { Diagnosis } from "#elixir/diagnosis/report.ts";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { main } from "../main.ts";
import type { ReportedFinding } from "./journals.ts";
import { lineHashesOf } from "./sarif.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-diagnose-test-"));
cpSync("examples/shop", join(folder, "shop"), { recursive: true });
cpSync("examples/shop-repaired", join(folder, "repaired"), { recursive: true });
cpSync("src/cli/diagnose/fixtures/hard-cases", join(folder, "cases"), { recursive: true });
beforeEach(() => {
  vi.stubEnv("MABEAM_CALLER_DIR", folder);
  vi.stubEnv("TMPDIR", folder);
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (command: string) =>
  captureOutput(() => main(command.split(" "))).finally(() => provideScenario(undefined));

type Report = Omit<Diagnosis, "findings"> & { code: number; findings: ReportedFinding[] };

async function report(words: string): Promise<Report> {
  const { code, stdout } = await cli(`diagnose ${words} --json`);
  return { code, ...JSON.parse(stdout) };
}

const read = (path: string): string => readFileSync(join(folder, path), "utf8");

function write(files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

const placesOf = ({ findings }: Report): string[] =>
  findings.map(
    ({ kind, file, line, observed }) => `${file}:${line} ${kind}${observed ? "" : ", from the source"}`,
  );

const mixOf = (application: string): string =>
  `defmodule P.MixProject do\nuse Mix.Project\ndef project, do: [app: :p]\ndef application, do: ${application}\nend\n`;

it("finds every debt of the shop, with journals that replay, and none in its repaired twin", async () => {
  const shop = await report("shop --until 2s --sarif shop.sarif");
  expect(placesOf(shop)).toEqual([
    "lib/shop/prices.ex:20 bottleneck",
    "lib/shop/cart.ex:5 unsupervised",
    "lib/shop/checkout.ex:24 unsupervised",
    "lib/shop/mailer.ex:5 unsupervised",
    "lib/shop/payments/invoice.ex:1 unused-backend, from the source",
    "test/shop/cache_test.exs:12 leak",
    "test/shop/mailer_test.exs:6 sleep",
  ]);
  expect(shop).toMatchObject({ code: 1, metrics: { leaks: 1, sleeps: 1, callSites: 3, testsNotPassed: 0 } });
  expect(shop.metrics.supervisionCoverage).toBeLessThan(1);
  expect(shop.findings[0]?.message).toMatch(/41 callers.*blocks here.*could use a table/);
  expect(shop.leaks).toMatchObject([
    { names: [":pages"], clashesWith: expect.stringContaining("renders a page") },
  ]);
  const [
    {
      results: [result],
      tool,
    },
  ] = JSON.parse(read("shop.sarif")).runs;
  for (const { fullDescription, help } of tool.driver.rules)
    expect(`${fullDescription.text} ${help.text}`).toMatch(/\w\. .+\.$/);
  expect(result.partialFingerprints).toEqual({
    primaryLocationLineHash: lineHashesOf(read("shop/lib/shop/prices.ex"))[19],
    "mabeam/v1": shop.findings[0]?.fingerprint,
  });
  expect(result.locations[0].physicalLocation).toEqual({
    artifactLocation: { uri: "shop/lib/shop/prices.ex" },
    region: { startLine: 20 },
  });
  // A replay compiles the code without probes, so an equal hash also shows that observing changes nothing.
  for (const finding of [shop.findings[0], shop.findings[5], shop.findings[6]]) {
    const journal = JSON.parse(readFileSync(finding?.journal ?? "", "utf8"));
    expect(journal).toMatchObject({ untilUs: finding?.moment?.atUs, events: finding?.moment?.events });
    const replay = await cli(`run --input ${finding?.journal} --allow-code --json`);
    expect(JSON.parse(replay.stdout).hash).toBe(journal.hash);
  }
  expect(await report("repaired --until 1s")).toMatchObject({
    code: 0,
    findings: [],
    metrics: { supervisionCoverage: 1, testsRun: 4, testsNotPassed: 0 },
  });
});

it("hashes lines as GitHub's upload action does", () => {
  expect(lineHashesOf("")).toEqual(["c129715d7a2bc9a3:1"]);
  expect(lineHashesOf("a\r\n  b\nc\nd").slice(0, 2)).toEqual(["271789c17abda88f:1", "54703d4cd895b18:1"]);
  const [first, second] = lineHashesOf("Process.sleep(10)\n".repeat(9));
  expect(second).toBe(first?.replace(":1", ":2"));
});

it("lists the application's findings before a long suite has run", async () => {
  write({
    "long/mix.exs": mixOf("[mod: {P, []}]"),
    "long/lib/p.ex": `defmodule P do\nuse Application\ndef start(_, _) do\nspawn(fn -> Process.sleep(:infinity) end)
      Supervisor.start_link([], strategy: :one_for_one)\nend\nend\n`,
    "long/test/test_helper.exs": "ExUnit.start()\n",
    "long/test/p_test.exs":
      'defmodule PTest do\nuse ExUnit.Case\nfor n <- 1..50, do: test("#{n}", do: Process.sleep(5))\nend\n',
  });
  const { stdout, stderr } = await cli("diagnose long --until 1s --json");
  expect(stderr).toContain("1 finding before the 50 tests\n  lib/p.ex:4  unsupervised");
  expect(placesOf(JSON.parse(stdout))).toEqual(["lib/p.ex:4 unsupervised", "test/p_test.exs:3 sleep"]);
});

it("reports the marked lines of the hard cases and no others", async () => {
  const cases = await report("cases --until 1s");
  const marked = ["lib/processes.ex", "lib/stores.ex", "test/cases_test.exs"].flatMap((file) =>
    read(`cases/${file}`)
      .split("\n")
      .flatMap(
        (text, index) =>
          /\S # (.+)$/
            .exec(text)
            ?.slice(1)
            .map((mark) => `${file}:${index + 1} ${mark}`) ?? [],
      ),
  );
  expect(cases.notes).toEqual([]);
  expect(placesOf(cases).sort()).toEqual(marked.sort());
  expect(
    cases.handlers.map(({ server, waits, reads }) => [server, waits.map(({ call }) => call), reads.length]),
  ).toEqual([
    ["Cases.Sessions", [], 2],
    ["Cases.Log", ["Process.sleep"], 1],
    ["Cases.Deaf", ["GenServer.call"], 0],
  ]);
  expect(cases.unsupervised.find(({ name }) => name === ":on_demand")?.whenKilled).toEqual({
    noticedBy: [":its_child"],
    alsoDied: [":its_child"],
    cameBack: true,
  });
  expect(cases.unsupervised[1]?.whenKilled).toEqual({ noticedBy: [], alsoDied: [], cameBack: false });
  expect(cases.spawns.filter(({ isFinding }) => !isFinding)).toHaveLength(10);
});

it("finds a bottleneck under a workload script", async () => {
  write({ "load.exs": "\uFEFFfor _ <- 1..8, do: spawn(fn -> GenServer.call(Cases.Log, :write) end)\r\n" });
  const { servers, findings } = await report("cases --workload load.exs --no-tests --until 1s");
  expect(servers[0]).toMatchObject({
    name: "Cases.Log",
    callers: 8,
    blockingCalls: 8,
    reads: 0,
    isBottleneck: true,
  });
  expect(findings.filter(({ file }) => !file.startsWith("lib/"))).toEqual([]);
});

it("finds a server that callers only read, and clears a slow one at which nobody queues", async () => {
  write({
    "reads.exs": `GenServer.call(Cases.Log, :write)
      for _ <- 1..120, do: spawn(fn -> GenServer.call(Cases.Sessions, {:open?, 1}) end)`,
  });
  const { findings } = await report("cases --workload reads.exs --no-tests --until 1s");
  expect(findings.filter(({ kind }) => kind === "bottleneck")).toMatchObject([
    {
      subject: "Cases.Sessions",
      observed: true,
      message: expect.stringContaining("120 of 120 calls only read"),
    },
  ]);
});

it("counts every call that waits while a server blocks", async () => {
  write({
    "writes.exs":
      "for _ <- 1..6, do: spawn(fn -> Process.sleep(5); GenServer.call(Cases.Log, :write) end)\nGenServer.call(Cases.Log, :write)",
  });
  const { servers } = await report("cases --workload writes.exs --no-tests --until 5s");
  expect(servers[0]).toMatchObject({ name: "Cases.Log", calls: 7, queueMax: 6 });
});

it("keeps the workload's traffic in the server table, and names a server by its module and key", async () => {
  write({
    "keys/mix.exs": mixOf("[mod: {P, []}]"),
    "keys/lib/p.ex": `defmodule P do
      use Application
      def start(_, _),
        do: Supervisor.start_link([{Registry, keys: :unique, name: R}, {P.Log, 7}], strategy: :one_for_one)
    end
    defmodule P.Log do
      use GenServer
      def via(key), do: {:via, Registry, {R, key}}
      def start_link(key), do: GenServer.start_link(__MODULE__, 0, name: via(key))
      def init(count), do: {:ok, count}
      def handle_cast(:add, count), do: {:noreply, max(count, 1)}
      def handle_call(:get, _, count), do: {:reply, abs(count), count}
    end`,
    "keys/test/test_helper.exs": "ExUnit.start()\n",
    "keys/test/p_test.exs": `defmodule PTest do
      use ExUnit.Case
      test "adds" do
        for _ <- 1..2, do: GenServer.cast(P.Log.via(7), :add)
        GenServer.call(P.Log.via(7), :get)
      end
    end`,
    "casts.exs": `{:ok, log} = P.Log.start_link(:other)
      for _ <- 1..20, do: (GenServer.cast(log, :add); Process.sleep(1))
      GenServer.stop(log)`,
  });
  const { servers, tree, metrics } = await report("keys --workload casts.exs --until 1s");
  expect(metrics).toMatchObject({ calls: 1, casts: 22 });
  expect(servers).toMatchObject([{ name: "P.Log[:other]", casts: 20, moduleTotal: { calls: 1, casts: 22 } }]);
  expect(tree[0]?.children.map(({ name }) => name)).toEqual(["R", "P.Log[7]"]);
});

it("tells the crashes that follow a kill, and a sleep beside unrelated timers", async () => {
  write({
    "audit/mix.exs": mixOf("[mod: {P, []}]"),
    "audit/lib/p.ex": `defmodule P do
      use Application
      def start(_, _) do
        Process.register(spawn(fn -> Process.sleep(:infinity) end), :audit)
        Supervisor.start_link([P.Buyer], strategy: :one_for_one)
      end
    end
    defmodule P.Buyer do
      use GenServer
      def start_link(_), do: GenServer.start_link(__MODULE__, nil)
      def init(nil), do: {:ok, Process.send_after(self(), :buy, 100)}
      def handle_info(:buy, _), do: send(:audit, :sold) && {:noreply, Process.send_after(self(), :buy, 100)}
    end`,
    "audit/test/test_helper.exs": "ExUnit.start()\n",
    "audit/test/p_test.exs":
      'defmodule PTest do\nuse ExUnit.Case\ntest "sells", do: Process.sleep(300)\nend\n',
  });
  const audit = await report("audit --until 1s");
  expect(placesOf(audit)).toEqual(["lib/p.ex:4 unsupervised", "test/p_test.exs:3 sleep"]);
  expect(audit.findings[0]?.message).toMatch(/P\.Buyer crashed as a result.*Then the run failed/);
});

it("leaves alone what a library offers to its users", async () => {
  const backend = (name: string): string => `defmodule P.${name} do\n@behaviour P\ndef run, do: 1\nend\n`;
  write({
    "library/mix.exs": mixOf("[]").replace("app: :p", "app: :p, package: []"),
    "library/lib/p.ex": `defmodule P do
      @moduledoc "Pass P.Offered for another order."
      @callback run() :: term
      def run(backend \\\\ P.Default), do: backend.run()
      def start(options), do: GenServer.start(P, options)
      def start_link(options), do: GenServer.start_link(P, options)
    end\n${["Default", "Offered", "Guided", "Forgotten"].map(backend).join("")}
    ${backend("Published").replace("@", '@moduledoc "Last in, first out."\n@')}`,
    "library/guides/backends.md": "You can also pass `P.Guided`.\n",
    "library/CHANGELOG.md": "P.Forgotten is no longer used.\n",
  });
  const { findings, metrics } = await report("library");
  expect(findings.map(({ subject }) => subject)).toEqual(["P.Forgotten"]);
  expect(metrics).toMatchObject({ codeCoverage: 0, supervisionCoverage: null });
});

it("reports no line of a dependency, wherever it lies", async () => {
  const library = (name: string): string =>
    `defmodule ${name} do\ndef go, do: spawn(fn -> Process.sleep(50) end)\nend\n`;
  const mix = (name: string, more = ""): string =>
    `defmodule ${name}.MixProject do\nuse Mix.Project\ndef project, do: [app: :${name.toLowerCase()}${more}]\nend\n`;
  write({
    "user/mix.exs": mix("Own", ', deps: [{:far, "~> 1.0"}, {:near, path: "vendor/near"}]'),
    "user/lib/own.ex": "defmodule Own do\ndef go do\nFar.go()\nNear.go()\nspawn(fn -> :ok end)\nend\nend\n",
    "user/test/test_helper.exs": "ExUnit.start()\n",
    "user/test/own_test.exs": 'defmodule OwnTest do\nuse ExUnit.Case\ntest "goes", do: Own.go()\nend\n',
    "user/deps/far/mix.exs": mix("Far"),
    "user/deps/far/lib/far.ex": library("Far"),
    "user/vendor/near/mix.exs": mix("Near"),
    "user/vendor/near/lib/near.ex": library("Near"),
  });
  expect(placesOf(await report("user"))).toEqual(["lib/own.ex:5 unsupervised"]);
});

it("fails only on findings that a baseline lacks, wherever their lines have moved", async () => {
  const source = (functions: string): Record<string, string> => ({
    "jobs.ex": `defmodule Jobs do\n${functions}end\n`,
  });
  const job = (name: string): string => `def ${name}(work), do: spawn(work)\n`;
  write(source(job("first") + job("second")));
  const { stdout } = await cli("diagnose jobs.ex --json");
  write({ "base.json": Buffer.from(`\uFEFF${stdout}`), ...source(`\n\n\n${job("second")}`) });
  const moved = await cli("diagnose jobs.ex --baseline base.json");
  expect(moved.code).toBe(0);
  expect(moved.stdout).toMatch(
    /before +after[\s\S]*Findings +2 +1\n[\s\S]*Jobs\.first\/1[\s\S]*0 new, 1 fixed/,
  );
  write(source(job("third") + job("second")));
  expect(await report("jobs.ex --baseline base.json")).toMatchObject({
    code: 1,
    findings: [{ isNew: true }, { isNew: false }],
  });
  write(source("def second(work) do\nTask.start(work)\nspawn(work)\nend\n"));
  write({ "base.json": (await cli("diagnose jobs.ex --json")).stdout });
  write(source("def second(work) do\nspawn(fn -> 1 end)\nTask.start(work)\nspawn(work)\nend\n"));
  expect(await report("jobs.ex --baseline base.json")).toMatchObject({
    code: 1,
    findings: [{ isNew: true }, { isNew: false }, { isNew: false }],
  });
});

it.each([
  ["", "the file is empty"],
  ["{", "the file is not JSON"],
  ["null", 'it has no "version" number'],
  ['{"version":2}', "a baseline of version 2 cannot be read here"],
  ['{"version":1,"findings":[{}],"metrics":{}}', "findings.0.kind is missing"],
])("refuses the baseline %j", async (text, problem) => {
  write({ "bad.json": text });
  expect(await cli("diagnose shop --baseline bad.json")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(problem),
  });
});

it("fails when the application does not start, and refuses code that does not compile", async () => {
  write({
    "stuck/mix.exs": mixOf("[mod: {P, []}]"),
    "stuck/lib/p.ex": "defmodule P do\nuse Application\ndef start(_, _), do: {:error, :no_database}\nend\n",
    "broken.ex": "defmodule P do\ndef f, do: x\nend\n",
  });
  expect(await report("stuck")).toMatchObject({
    code: 1,
    failures: [expect.stringContaining(":no_database")],
  });
  expect(await cli("diagnose broken.ex")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("broken.ex:2"),
  });
});

it("names leaks under mabeam test, and a bare spawn under --tree", async () => {
  const { code, stdout } = await cli("test cases --seeds 1");
  expect(code).toBe(0);
  expect(stdout.match(/: leaks .*/g)).toEqual([
    expect.stringMatching(/1 process .* and 1 table \(:inherited\)/),
    ": leaks 1 named process (:room)",
    ": leaks 1 named process (:borrowed)",
  ]);
  write({
    "app.ex": `defmodule P do\nuse Application\ndef start(_, _) do\nspawn(fn -> :ok end)
      Supervisor.start_link([{Agent, fn -> 0 end}], strategy: :one_for_one)\nend\nend\n`,
  });
  const { stderr } = await cli("run --tree app.ex --until 10ms");
  expect(stderr).toContain("app.ex:4: left out a process that spawn starts outside the tree");
});
