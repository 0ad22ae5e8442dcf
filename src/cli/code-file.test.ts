// @module-tag slow

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { check, echoLab, elixirEcho } from "#api/user-code/labs/testkit/small-lab.ts";
import { loadCode } from "#api/user-code/load.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import { journalOfFailure } from "#worker/labs/lab-files.ts";
import { runScenario } from "../index.ts";
import { main } from "./main.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-code-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

async function cli(...args: string[]): Promise<{ code: number; out: string; notes: string }> {
  const written = { out: "", notes: "" };
  for (const [stream, key] of [
    [process.stdout, "out"],
    [process.stderr, "notes"],
  ] as const)
    vi.spyOn(stream, "write").mockImplementation((text) => {
      written[key] += String(text);
      return true;
    });
  const code = await main(args);
  provideScenario(undefined);
  return { code, ...written };
}

function fileOf(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

it("run FILE.ts says with whose rights it runs, and gives the library's hash under any file name", async () => {
  const text = readFileSync("examples/gen-server.ts", "utf8");
  const { code, out, notes } = await cli("run", fileOf("other name.ts", text), "--until", "2s", "--json");
  expect([code, notes]).toEqual([0, expect.stringContaining("with your user's rights")]);
  const { hash } = await runScenario(loadCode({ fileName: "a.ts", text }), { until: "2s" });
  expect(JSON.parse(out)).toMatchObject({ scenario: "counter", hash });
});

it.each([
  ["errors", "errors"],
  ["data", "data"],
  // The platform's summary always has a field of this name.
  ["trials", "trials feature"],
])("--summary shows a user's feature that is named %s", async (id, label) => {
  const text = `import { defineFeature } from "mabeam-live";
    import { definePlatform } from "mabeam-live/platform";
    const own = defineFeature({ id: "${id}", metrics: { "own.seen": { kind: "counter" } } });
    export default definePlatform({ features: [own] });`;
  const options = "--set nodes=1 --until 100ms --summary".split(" ");
  const { code, out, notes } = await cli("run", fileOf(`${id}.ts`, text), ...options);
  expect(code, notes).toBe(0);
  expect(out).toContain(`\n${label}: own.seen 0\n`);
  expect(out).not.toContain("no model to report on");
});

it.each([
  ["edition: 3", ["edition=3 is ignored"]],
  ["edition: :latest", []],
  ["defaults: [resilience: :off]", ["resilience=off is ignored"]],
  ['defaults: [resilience: "on"]', []],
])("a stored Elixir feature that says %s gets the notes %j", async (option, expected) => {
  const text = `defmodule Sim do
    use MABEAM.Simulation
    def children, do: []
    def platform_feature, do: [${option}]
  end`;
  const { code, notes } = await cli("run", fileOf("stored.ex", text), "--set", "nodes=1", "--until", "100ms");
  expect([code, notes.match(/\S+ (is|are) ignored/g) ?? []]).toEqual([0, expected]);
});

it("a file that does not load is a wrong command", async () => {
  expect(await cli("run", fileOf("bad.ts", "\nconst x = (;"))).toMatchObject({
    code: 2,
    notes: expect.stringContaining("bad.ts:2: syntax error"),
  });
  expect(await cli("run", join(folder, "none.ts"))).toMatchObject({
    code: 2,
    notes: expect.stringContaining("cannot read"),
  });
});

it("a campaign fails by name an invariant that compared nothing", async () => {
  const source = readFileSync("examples/protocol-bug.ts", "utf8").replace(
    /(statesOf(?:<\w+>)?\(")/g,
    "$1no_",
  );
  const args = ["campaign", fileOf("blind.ts", source), "--seeds", "2", "--threads", "1"];
  const { code, out } = await cli(...args);
  expect(code).toBe(1);
  expect(out).toMatch(/^FAILED: the invariant charged_once compared nothing in any seed: .* named "no_/m);
  const json = await cli(...args, "--json");
  expect(json.code).toBe(1);
  expect(JSON.parse(json.out.trim().split("\n").at(-1) ?? "")).toMatchObject({
    failures: 0,
    comparedNothing: [{ id: "charged_once" }],
  });
});

it("a campaign's failure report has the time and the text of the journal that it saves", async () => {
  const journal = join(folder, "shrunk.json");
  const file = "examples/protocol-bug.ts";
  const { out } = await cli("campaign", file, "--seeds", "5", "--threads", "1", "--save", journal);
  const [, seconds, text] = /at t (\S+) s\n {2}(.*)/.exec(out) ?? [];
  const replayed = JSON.parse((await cli("run", file, "--input", journal, "--json")).out);
  expect([replayed.virtualUs, replayed.invariants[0].violation]).toEqual([
    Math.round(Number(seconds) * 1e6),
    text,
  ]);
});

it("a campaign's journal holds the code, which runs only with --allow-code", async () => {
  const source = readFileSync("examples/protocol-bug.ts", "utf8");
  const file = fileOf("bug.ts", `${source}\nconsole.log("loaded");`);
  const journal = join(folder, "bug.json");
  const log = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  const found = await cli("campaign", file, "--seeds", "5", "--threads", "1", "--save", journal);
  expect(found).toMatchObject({ code: 1, out: expect.stringContaining(`--scenario ${file} --first`) });
  log.mockClear();
  expect(await cli("run", "--input", journal)).toMatchObject({
    code: 2,
    notes: expect.stringContaining("--allow-code"),
  });
  expect(log).not.toHaveBeenCalled();
  const replayed = await cli("run", "--input", journal, "--allow-code");
  expect(replayed.out).toMatch(/BROKEN +charged_once.*equal to the journal's hash/s);
  expect(log).toHaveBeenCalledWith("loaded");
  const fixed = source.replace(
    '    return reply("ok"',
    'if (state.charged.includes(order)) return reply("ok", state);\n$&',
  );
  expect((await cli("run", fileOf("fixed.ts", fixed), "--input", journal)).code).toBe(0);
});

it("optimise --objective FILE.ts reports values and the best point", async () => {
  const args = ["--sampler", "tpe", "--trials", "50", "--seeds", "3", "--json"];
  const { best, value } = JSON.parse(
    (await cli("optimise", "--objective", "examples/objective.ts", ...args)).out,
  ).samplers.tpe;
  expect(best.value).toBeLessThan(0.25);
  expect(best.point.layers).toBe(3);
  expect(value).toHaveLength(50);
  expect(await cli("optimise", "--objective", "examples/invariant.ts")).toMatchObject({
    code: 2,
    notes: expect.stringContaining("defineObjective"),
  });
});

async function optimise(value: string, ...args: string[]) {
  const text = `import { defineObjective } from "mabeam-live";
export default defineObjective({ id: "mine", space: [{ name: "x", type: "float", low: 0, high: 1 }],
  value: ${value} });`;
  const csv = fileOf("trials.csv", "");
  const options = ["--sampler", "random", "--trials", "20", "--seeds", "1", "--csv", csv, ...args];
  const result = await cli("optimise", "--objective", fileOf("objective.ts", text), ...options);
  return { ...result, rows: readFileSync(csv, "utf8").trim().split("\r\n").slice(1) };
}

it("optimise fails a trial that throws or has no finite value, and goes on", async () => {
  const value = '({ x }) => { if (x > 0.7) throw new Error("diverged"); return x < 0.3 ? -Infinity : x; }';
  const { code, out, notes, rows } = await optimise(value, "--json");
  expect([code, rows.length]).toEqual([0, 20]);
  for (const row of rows) {
    const [, result, , , , x, state] = row.split(",");
    expect([result, state]).toEqual(Math.abs(Number(x) - 0.5) > 0.2 ? ["", "FAIL"] : [x, "COMPLETE"]);
  }
  const { failed, best } = JSON.parse(out).samplers.random;
  expect(failed).toBe(rows.filter((row) => row.endsWith("FAIL")).length);
  expect(best.value).toBeGreaterThan(0.3);
  expect(notes).toContain(`${failed} of 20 trials failed, the first at {"x":`);
});

it("optimise ends with an error when every trial fails, or the objective is not pure", async () => {
  expect(await optimise('() => { throw new Error("diverged"); }')).toMatchObject({
    code: 1,
    notes: expect.stringMatching(/every trial failed .*objective\.ts:3: diverged/),
  });
  expect(await optimise("((n) => () => n++)(0)")).toMatchObject({
    code: 1,
    notes: expect.stringContaining("two results for the same input"),
  });
});

it("optimise calls the objective once for each trial, and five more times to check its purity", async () => {
  const log = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  await optimise('({ x }) => { console.log("evaluated"); return x; }');
  expect(log).toHaveBeenCalledTimes(25);
});

it("run SOLUTION finds its built-in lab, and takes a stage and faults", async () => {
  const starter = "src/scenarios/supervision/labs/supervised-counter/starter.ts";
  const args = ["run", starter, "--until", "3s", "--set", "stage=node-crash"];
  expect((await cli(...args)).code).toBe(0);
  expect(await cli(...args, "--faults", fileOf("crash.txt", "at 1 s: crash n1 for 100 ms"))).toMatchObject({
    code: 1,
    out: expect.stringContaining("no_lost_increment"),
  });
});

it("System.unique_integer repeats after a restart in a check and in an application", async () => {
  const body = "{:reply, System.unique_integer([:positive, :monotonic]), state}";
  const restart = '{ atMs: 150, forMs: 10, fault: "crash n1" }';
  const files = { lab: echoLab(`stages: stage({ faults: () => [${restart}] })`), solution: elixirEcho(body) };
  const { failure } = (await check(files.lab, files.solution)).stages[0];
  expect(failure.cause).toBe("The reply was 1.");
  const journal = fileOf("unique.json", JSON.stringify(journalOfFailure(failure, files)));
  const replayed = await cli("run", "--input", journal, "--allow-code", "--json");
  expect([replayed.code, JSON.parse(replayed.out).hashMatchesJournal]).toEqual([1, true]);

  const app = fileOf(
    "ids.ex",
    `defmodule Sim do
      use MABEAM.Simulation, nodes: 1
      def workload do
        id = System.unique_integer([:positive, :monotonic])
        if MABEAM.Disk.get(:id) == id, do: System.halt(), else: MABEAM.Disk.put(:id, id)
      end
    end`,
  );
  const args = [
    "run",
    app,
    "--until",
    "1s",
    "--faults",
    fileOf("restart.txt", "at 200 ms: crash n1 for 10 ms"),
  ];
  const { out, notes } = await cli(...args);
  expect(`${out}${notes}`).toContain("down at the end: n1");
});

it("a lab's failure replays from its journal, but only with --allow-code, and on a corrected solution", async () => {
  const lab = echoLab('stages: stage({ faults: () => [{ atMs: 50, forMs: 10, fault: "crash n1" }] })');
  const solution = elixirEcho("{:reply, request + MABEAM.Disk.get(:offset, 1), state}");
  const { failure } = (await check(lab, solution)).stages[0];
  const journal = fileOf("failure.json", JSON.stringify(journalOfFailure(failure, { lab, solution })));
  expect(await cli("run", "--input", journal)).toMatchObject({
    code: 2,
    notes: expect.stringContaining("contains code (echo.ex and echo.lab.ts)"),
  });
  const { code, out, notes } = await cli("run", "--input", journal, "--allow-code", "--json");
  expect([code, JSON.parse(out).hash]).toEqual([1, failure.run.hash]);
  expect(out).toContain(failure.cause);
  expect(notes).toContain("with your user's rights");

  const corrected = ["run", fileOf("echo.ex", elixirEcho().text), "--input", journal, "--until", "1s"];
  expect(await cli(...corrected)).toMatchObject({
    code: 2,
    notes: expect.stringContaining("--set lab=FILE"),
  });
  expect((await cli(...corrected, "--set", `lab=${fileOf("mine.ts", lab.text)}`)).code).toBe(0);
});
