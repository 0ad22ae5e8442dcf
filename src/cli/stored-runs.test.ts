// What the command line and the API do with the settings and journals of earlier versions.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { definePlatform } from "#api/define-platform.ts";
import { runScenario } from "#api/run-scenario.ts";
import { releasedPath, runCommand } from "#testing/testkit/released.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-stored-"));
afterAll(() => rmSync(folder, { recursive: true }));

const SMALL = "--set nodes=1,agentsPerNode=1 --until 20ms";

async function mabeam(line, ...more) {
  const { exitCode, stdout, stderr } = await runCommand(".", [...line.split(" "), ...more]);
  const notes = `${stdout}${stderr}`.match(/^note: (?!running ).*/gm) ?? [];
  return { exitCode, stdout, stderr, notes, hash: /^hash (\w+)/m.exec(stdout)?.[1] };
}

function fileOf(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function journalOf(options, changes = {}) {
  const file = join(folder, "journal.json");
  await mabeam(`export ${options} --format journal --out`, file);
  const journal = JSON.parse(readFileSync(file, "utf8"));
  const parameters = { ...journal.parameters, ...changes.parameters };
  return fileOf("stored.json", JSON.stringify({ ...journal, engine: "6", ...changes, parameters }));
}

test.each([
  ["edition=latest", 0],
  ["edition=5,resilience=on", 0],
  ["edition=1", 1],
  ["edition=4,configPush=off", 1],
])("--set %s gives the same run, with %i notes", async (settings, count) => {
  const plain = await mabeam(`run platform ${SMALL}`);
  const named = await mabeam(`run platform ${SMALL} --set ${settings}`);
  expect(plain.notes).toEqual([]);
  expect(named).toMatchObject({ exitCode: 0, hash: plain.hash });
  expect(named.notes).toEqual(Array(count).fill(expect.stringContaining("ignored")));
});

test.each([
  ["run pbft --until 20ms --set edition=latest", 0],
  ["run platform --set edition=6", 2],
  ["campaign --set edition=new", 2],
])("%s exits with %i", async (line, exitCode) => {
  expect((await mabeam(line)).exitCode).toBe(exitCode);
});

test("a program that names an old edition and a retired switch gets one note", async () => {
  const code = fileOf(
    "old.ts",
    `import { defineFeature } from "mabeam-live";
     import { definePlatform } from "mabeam-live/platform";
     export default definePlatform({ edition: 2, features: [defineFeature({ id: "old", defaults: { resilience: "off" } })] });`,
  );
  const { exitCode, notes } = await mabeam(`run ${code} ${SMALL}`);
  expect([exitCode, notes]).toEqual([0, [expect.stringMatching(/resilience=off and edition=2 are ignored/)]]);
});

test("the API notes an old edition once, and refuses one that never existed", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  const options = { until: "20ms", parameters: { nodes: 1, agentsPerNode: 1 } };
  const hashes = [];
  for (const edition of [undefined, "latest", 3, 3])
    hashes.push((await runScenario(definePlatform({ edition }), options)).hash);
  expect(new Set(hashes).size).toBe(1);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("edition=3 is ignored")]]);
  expect(() => definePlatform({ edition: 6 })).toThrow("there is no edition 6");
});

test("a journal of an earlier version gets no note while its hash matches", async () => {
  const file = await journalOf(`platform ${SMALL}`, { parameters: { edition: 4, resilience: "off" } });
  const { exitCode, stdout, notes } = await mabeam("run --input", file);
  expect([exitCode, notes]).toEqual([0, []]);
  expect(stdout).toContain("equal to the journal's hash");
});

test.each(["run", "export --format samples-csv"])(
  "%s notes once that an earlier journal with another hash proves no fix",
  async (command) => {
    const file = await journalOf(`platform ${SMALL}`, { hash: "0".repeat(16), parameters: { edition: 1 } });
    expect(await mabeam(`${command} --input`, file)).toMatchObject({
      exitCode: 0,
      notes: [expect.stringMatching(/earlier version.*does not show that the failure is fixed/)],
    });
  },
);

test("the replay of a journal that differs ends at its time, whatever its count of events", async () => {
  const replay = async (events) =>
    mabeam("run --input", await journalOf("supervision-basics --until 0s", { hash: "0".repeat(16), events }));
  const [few, many] = [await replay(1), await replay(1e6)];
  expect(few).toMatchObject({ exitCode: 0, hash: many.hash ?? "none" });
});

test("a replay counts the failed requests of its last second, as the run did", async () => {
  const plan = fileOf("late.txt", ["n1", "n2"].map((node) => `at 3 s: crash ${node}`).join("\n"));
  const options = `serving --set nodes=2,agentsPerNode=1 --until 5s --faults ${plan}`;
  const costOf = ({ stdout }) => /From 3 to \d s: \d+ requests failed/.exec(stdout)?.[0];
  const cost = costOf(await mabeam(`run ${options} --summary`));
  expect(cost).toContain("to 5 s");
  expect(costOf(await mabeam("run --summary --input", await journalOf(options)))).toBe(cost);
});

test("a stored input that names a pid says which process it hits now", async () => {
  const inputs = [{ atUs: 10_000, action: { kind: "kill_process", target: "<n1.5>", reason: "kill" } }];
  const file = await journalOf(`platform ${SMALL}`, { inputs, hash: "0".repeat(16) });
  const { stderr, notes } = await mabeam("run --no-checks --input", file);
  expect(notes, stderr).toEqual([expect.stringMatching(/<n1\.5> at 0\.01 s \(now \w/)]);
});

test("a journal with a retired seeded bug opens, and says that the bug is gone", async () => {
  const file = await journalOf(`platform ${SMALL}`, { defects: ["auction_burns_remainder"] });
  expect(await mabeam("run --input", file)).toMatchObject({
    exitCode: 0,
    notes: [expect.stringContaining("without auction_burns_remainder")],
  });
});

test("a saved failing test that is unfinished at the journal's end exits with 2, until it is played on", async () => {
  const file = releasedPath("c27d7183", "journals/06-exunit-race.journal.json");
  const { exitCode, stdout } = await mabeam("run --allow-code --input", file);
  expect([exitCode, stdout.split("\n")[0]]).toEqual([2, expect.stringContaining("UNFINISHED")]);
  expect((await mabeam("run --allow-code --until 60s --input", file)).exitCode).toBeLessThan(2);
});

test.each([
  ["a built-in scenario", "serving"],
  [
    "a user's platform",
    fileOf(
      "served.ts",
      `import { definePlatform } from "mabeam-live/platform";
       export default definePlatform({ features: ["serving"] });`,
    ),
  ],
])("by default, the requests to %s whose nodes are all dead fail", async (_, scenario) => {
  const plan = fileOf("dead.txt", ["n1", "n2", "n3"].map((node) => `at 4 s: crash ${node}`).join("\n"));
  const line = `run ${scenario} --set nodes=3,agentsPerNode=1 --until 8s --summary --json --faults`;
  const { summary } = JSON.parse((await mabeam(line, plan)).stdout);
  expect((summary.serving ?? summary).failed).toBeGreaterThan(200);
});
