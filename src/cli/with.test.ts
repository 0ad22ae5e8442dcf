// @module-tag slow
// `--with` in the commands that name a run.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { COMMAND_LISTS } from "#catalog/generated/commands.ts";
import { runCli } from "#testing/testkit/released.ts";
import { findFailingSeed, measureScenario, runScenario } from "../index.ts";
import { SUBCOMMANDS } from "./subcommands.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-with-"));
afterAll(() => rmSync(folder, { recursive: true }));

const SMALL = "--set nodes=3,agentsPerNode=1 --until 300ms";
const cli = (line: string, ...more: string[]) => runCli(...line.split(" "), ...more);

async function output(line: string, ...more: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await cli(line, ...more);
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

it("every spelling and order of a list gives the same journal, and the library the same hash", async () => {
  const journals = new Set<string>();
  for (const list of [
    "platform --with agent-memory,federated",
    "--with federated --with agent-memory --with federated",
    "platform --set with=federated+agent-memory",
    "platform --set with=federated,agent-memory",
    "platform --with federated --set with=agent-memory",
  ])
    journals.add(await output(`export ${list} --format journal ${SMALL}`));
  expect(journals.size).toBe(1);
  const journal = JSON.parse([...journals].join());
  expect(journal.parameters.with).toBe("agent-memory+federated");
  const parameters = { with: "federated, agent-memory", nodes: 3, agentsPerNode: 1 };
  expect((await runScenario("platform", { parameters, until: "300ms" })).hash).toBe(journal.hash);
  const { runs } = await measureScenario("platform", { parameters, until: "300ms", firstSeed: 42, seeds: 1 });
  expect(runs[0].hash).toBe(journal.hash);
  await expect(findFailingSeed("platform", { parameters: { with: "nope" } })).rejects.toThrow("no feature");
});

it("a journal replays with its features, and keeps the user's settings when they are replaced", async () => {
  const file = join(folder, "journal.json");
  await output(`export --with federated --set poisoned=1 --format journal ${SMALL} --out`, file);
  expect(await output("run --input", file)).toMatch(
    /^platform with federated, seed 42: passed\n.*equal to the journal's/s,
  );
  const direct = await output(`export --with agent-memory --format journal ${SMALL}`);
  expect(await output("export --with agent-memory --format journal --input", file)).toBe(direct);
  expect(JSON.parse(await output("run --with= --json --input", file)).hash).not.toBe(
    JSON.parse(readFileSync(file, "utf8")).hash,
  );
});

it("the full summary has a section for each feature", async () => {
  const text = await output(`run --with federated,agent-memory --details ${SMALL}`);
  for (const section of ["federated", "memory", "config"]) expect(text).toContain(`\n${section}:\n  `);
});

it("speed names the features that it measured", async () => {
  expect(await output(`speed --with serving ${SMALL}`)).toMatch(/^platform with serving: \d+ events/);
});

it("a feature's export format and subcommand work wherever it is active, and only there", async () => {
  expect(JSON.parse(await output(`export --with agent-memory --format memory ${SMALL}`))).toHaveProperty(
    "entries",
  );
  expect(await cli("export platform --format memory")).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("--with agent-memory"),
  });
  expect(await output(`audit export --with security ${SMALL}`)).toMatch(/^\{.*\}\n/);
});

it("an unknown export format is refused with all formats, the features' too", async () => {
  const { exitCode, stderr } = await cli("export platform --format pdf");
  expect(exitCode).toBe(2);
  const known = /there is no format "pdf"; known: (.*)/.exec(stderr)?.[1].split(", ");
  expect(known).toEqual(expect.arrayContaining(["journal", "trials-csv", "memory", "onnx", "mlflow"]));
});

it("the overview lists each feature's subcommands once", () => {
  const names = SUBCOMMANDS.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(names).toEqual(expect.arrayContaining(COMMAND_LISTS.flat().map(({ name }) => name)));
});

it("list shows the features, and the parameters of a combination", async () => {
  expect(await output("list")).toMatch(/^Features .*\n {2}agent-memory /m);
  expect(JSON.parse(await output("list --features --json"))).toContainEqual(
    expect.objectContaining({ id: "serving" }),
  );
  const text = await output("list --with federated");
  expect(text).toMatch(/^ {2}federated +aggregator +mean /m);
  expect(text).not.toContain("useMemory");
});

const COMMANDS =
  "run,export --format journal,alerts,audit export,campaign,speed,travel,study,experiments,list";

it.each(COMMANDS.split(","))("%s refuses an unknown feature with the choices", async (command) => {
  expect(await cli(`${command} --with serving,fedrated`)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/no feature "fedrated"; choose from: .*federated/),
  });
});

it.each([
  ["run consensus-five --with serving", "not built on the platform"],
  ["history registers --with serving", "not built on the platform"],
  ["run platform --set poisoned=1", "add --with federated"],
  ["campaign platform --set poisoned=1", "add --with federated"],
  ["campaign --plant all --with serving", "--plant all"],
])("%s is refused", async (line, reason) => {
  expect(await cli(line)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(reason) });
});
