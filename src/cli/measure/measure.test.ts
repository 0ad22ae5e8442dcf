// @module-tag slow
// `measure` on one thread. measure.long.test.ts has threads and users' services, and nats.long.test.ts the workers.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import Papa from "papaparse";
import { afterAll, expect, test } from "vitest";
import { runCommand } from "#testing/testkit/released.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-measure-"));
afterAll(() => rmSync(folder, { recursive: true }));

const mabeam = (line: string, ...more: string[]) => runCommand(folder, [...line.split(" "), ...more]);
const measure = (line: string, ...more: string[]) => mabeam(`measure --threads 1 ${line}`, ...more);
const csvRows = (file: string) =>
  Papa.parse(readFileSync(join(folder, file), "utf8").trim(), { header: true }).data;

const QUEUE = "bottleneck --until 1s --set timeoutMs=100,byChance=true";

test("two --vary give all combinations, and each row is the run that `run` gives", async () => {
  const sweep = `${QUEUE} --vary callsPerSecond=600,100 --vary serviceMs=1,4 --seed 7 --seeds 2`;
  const { exitCode, stdout } = await measure(`${sweep} --json --csv grid.csv`);
  const { runs, comparedBy } = JSON.parse(stdout);
  expect([exitCode, comparedBy]).toEqual([0, "calls/timed_out"]);
  expect(runs.map(({ values, seed }) => [values.callsPerSecond, values.serviceMs, seed].join(" "))).toEqual(
    ["100 1", "100 4", "600 1", "600 4"].flatMap((point) => [`${point} 7`, `${point} 8`]),
  );
  expect(runs.map(({ results }) => results["calls/timed_out"] > 0)).toEqual([
    ...Array(6).fill(false),
    true,
    true,
  ]);
  const single = await mabeam(`run ${QUEUE} --set callsPerSecond=600,serviceMs=4 --seed 8 --json`);
  expect(runs[7].hash).toBe(JSON.parse(single.stdout).hash);
  expect(csvRows("grid.csv").map((row) => [row.serviceMs, row.seed, row["calls/wait"], row.hash])).toEqual(
    runs.map((run) => [run.values.serviceMs, run.seed, run.results["calls/wait"], run.hash].map(String)),
  );
});

test("without --vary, the run's own results come first, and metrics without data are hidden", async () => {
  const { stdout } = await measure("who-gets-the-gpu --until 3s --seeds 4");
  const ids = [...stdout.matchAll(/^ {2}(\S+)/gm)].map(([, id]) => id);
  expect(stdout).toMatch(
    /^ {2}price\/price +[\d.]+ credits \(.* to .*\) +Mean price per unit \(final value\)$/m,
  );
  expect(ids[0]).toBe("price/price");
  expect(ids).toContain("sent");
  expect(ids).not.toContain("accuracy");
});

test("an auction's table has its price, although the values are ranked by another result", async () => {
  const { stdout } = await measure("who-gets-the-gpu --until 3s --seeds 1 --vary supply=50,200");
  expect(stdout).toMatch(/^ {2}supply +\S.* price\/price/m);
});

test("--result chooses what the values are compared by", async () => {
  const bestBy = async (id: string) => {
    const { stdout } = await measure(`${QUEUE} --vary callsPerSecond=50,400 --seeds 1 --result ${id}`);
    return /^ {2}(\d+) .* best$/m.exec(stdout)[1];
  };
  expect([await bestBy("calls/wait"), await bestBy("calls/answered")]).toEqual(["50", "400"]);
});

test.each(["--seeds 1", "--seeds 1 --vary byChance=true,false"])(
  "a --result that no run has a value for ranks nothing, and fails (%s)",
  async (options) => {
    const line = `bottleneck --until 1s ${options} --result accuracy`;
    const { exitCode, stdout } = await measure(line);
    expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/^No run has a value for accuracy/)]);
    const { comparedBy, points } = JSON.parse((await measure(`${line} --json`)).stdout);
    expect([comparedBy, points.filter(({ isBest }) => isBest)]).toEqual([null, []]);
  },
);

test.each([
  ["bottleneck --vary callPerSecond=1,2", /callPerSecond.*callsPerSecond/],
  ["bottleneck --vary callsPerSecond=1,5000", /at most 2000; got 5000/],
  ["bottleneck --vary callsPerSecond=1,many", /must be a number; got many/],
  ["bottleneck --vary callsPerSecond=", /--vary takes NAME=A,B,C/],
  ["bottleneck --vary serviceMs=1 --vary serviceMs=2", /varied twice/],
  ["bottleneck --vary serviceMs=1,2,3 --seeds 400", /1200 runs, and the limit is 1000/],
  ["bottleneck --seeds 0", /--seeds must be a whole number from 1 to 1000/],
  ["bottleneck --seed 4294967295 --seeds 2", /beyond the last seed/],
  ["bottleneck --result price/price", /no result "price\/price"; it has: calls\/timed_out/],
  ["federated --set nodes=3,agentsPerNode=1 --vary poisoned=0,9", /poisoned.* 9/],
])("%s is refused before any run", async (line, reason) => {
  const { exitCode, stdout, stderr } = await measure(`${line} --until 600min --csv refused.csv`);
  expect([exitCode, stdout, existsSync(join(folder, "refused.csv"))]).toEqual([2, "", false]);
  expect(stderr).toMatch(reason);
});

test("--set with a name that only --vary takes says how to apply the value, and that works", async () => {
  const service = resolve("examples/request-service.ts");
  const { exitCode, stderr } = await mabeam("run --set workers=8", service);
  const [, line] = /the line "(.*)"/.exec(stderr);
  expect([exitCode, line]).toEqual([2, "at 1 s: configure app.workers = 8"]);
  writeFileSync(join(folder, "apply.txt"), line);
  const [toKeep] = /--set tuning=off/.exec(stderr);
  const applied = await mabeam(`run --until 2s --faults apply.txt --summary ${toKeep}`, service);
  expect(applied.stdout).toMatch(/workers\D+8\b/i);
  expect((await mabeam("run platform --set learning_rate=0.1")).stderr).toContain("--set learningRate=0.1");
});

test("the line for a variable without a setting works too", async () => {
  const cache = resolve("examples/own-variable.ts");
  const [, line] = /the line "(.*)"/.exec((await mabeam("run --set cache_ttl_ms=777", cache)).stderr);
  writeFileSync(join(folder, "force.txt"), line);
  const { stdout, stderr } = await mabeam("run --until 2s --faults force.txt --summary", cache);
  expect(stdout, stderr).toMatch(/^ *cache_ttl_ms\D+777\b/m);
});

test("a missing example is found in the installed package", async () => {
  mkdirSync(join(folder, "node_modules/mabeam-live/examples"), { recursive: true });
  for (const file of ["examples/surge.ts", "examples/surge.ex"]) {
    expect((await measure(file)).stderr).toContain("ENOENT");
    writeFileSync(join(folder, "node_modules/mabeam-live", file), "");
    expect((await measure(file)).stderr).toContain(`the package has it as node_modules/mabeam-live/${file}`);
  }
});

test("a missing file of the user's is not mistaken for the package's file of that name", async () => {
  mkdirSync(join(folder, "node_modules/mabeam-live/src"), { recursive: true });
  writeFileSync(join(folder, "node_modules/mabeam-live/src/index.ts"), "");
  expect((await measure("src/index.ts")).stderr).toContain("ENOENT");
});

test("without --vary or a limit, a single run's skipped action still comes first", async () => {
  writeFileSync(join(folder, "absent.txt"), "at 0.4 s: crash n1\nat 0.5 s: crash n1\n");
  const { stdout, stderr } = await measure(`${QUEUE} --seeds 1 --faults absent.txt`);
  expect(stdout, stderr).toMatch(/^The action “crash node n1” at 0\.5 s was skipped: /);
});

test("a run that violates an invariant is marked and kept, and gives the exit code 1", async () => {
  writeFileSync(join(folder, "kill.txt"), "at 1 s: kill n1:dispenser\n");
  const sweep = "--vary durable --seeds 1 --until 3s --faults kill.txt --csv marks.csv";
  const { exitCode, stdout } = await measure(sweep, resolve("examples/invariant.ts"));
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/false, seed 1: violated \w+ at/);
  expect(csvRows("marks.csv").map(({ durable, marks }) => [durable, marks.slice(0, 8)])).toEqual([
    ["false", "violated"],
    ["true", ""],
  ]);
});

test("a user's text stays text in the CSV and in the terminal, and a name never hides another column", async () => {
  writeFileSync(
    join(folder, "texts.ts"),
    `import { defineScenario } from "mabeam-live";
     export default defineScenario({ id: "texts", parameters: { label: "a", events: 1 }, modules: [], children: [] });`,
  );
  const sweep = "texts.ts --until 1s --seeds 1 --csv texts.csv --vary events=-5";
  const { stdout } = await measure(`${sweep} --vary label==1+1,\u001b[2J`);
  expect(csvRows("texts.csv")[0]).toMatchObject({ label: "'=1+1", "vary/events": "-5" });
  expect(stdout).toContain("\\u001b[2J");
  expect(stdout).not.toContain("\u001b");
});

test.each(["serviceMs=1, 2, 4", "serviceMs=1 2 4", "serviceMs=1 ,2"])(
  "--vary %s, split by the shell, is refused with the right form",
  async (list) => {
    const { exitCode, stderr } = await measure(`${QUEUE} --vary ${list}`);
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining("with commas and without spaces")]);
  },
);

test("--vary notes values that look like decimal commas, and runs them", async () => {
  const { exitCode, stderr } = await measure(`${QUEUE} --vary serviceMs=1,5,1,9 --seeds 1`);
  expect([exitCode, stderr]).toEqual([
    0,
    expect.stringContaining("tries 1, 5 and 9; commas separate the values"),
  ]);
  expect((await measure(`${QUEUE} --vary serviceMs=1,5 --seeds 1`)).stderr).not.toContain("commas");
});

test.each([
  ["bottleneck", /no live variables to search/],
  ["platform --preset --vary nodes", /--search or --vary, not both/],
  ["platform --preset --result sent", /--search or --result, not both/],
  ["platform --preset --until 1s", /must last at least 4 s/],
])("a search of %s is refused before any run", async (line, reason) => {
  const { exitCode, stderr } = await measure(`${line} --search`);
  expect([exitCode, stderr]).toEqual([2, expect.stringMatching(reason)]);
});
