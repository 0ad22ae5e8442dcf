// `--preset` and editions on the command line.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { SUMMARIES } from "../catalog/summaries.ts";
import { asTypedIn, runCli, runCommand } from "../dev/testkit/released.ts";
import { optionsFor } from "../dev/testkit/sim/open-run.ts";
import { NEWEST_EDITION } from "../engine/world/edition.ts";
import { readResource } from "../host/node/resources.ts";
import { parseOptions } from "../host/node/subcommand.ts";
import { openSpec } from "../host/open-spec.ts";
import { CATALOG_IDS, resolveLink } from "../web/state/session-address.ts";
import { setupOf } from "./campaign/block.ts";
import { OPTIONS, planOf as planOfCampaign } from "./campaign/plan.ts";
import { planOf, planOptions } from "./run-plan.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-preset-"));
afterAll(() => rmSync(folder, { recursive: true }));

const SMALL = "--set nodes=1,agentsPerNode=1 --until 20ms";
const cli = (line, ...more) => runCli(...line.split(" "), ...more);
const plan = async (line, ...more) =>
  (await planOf(parseOptions([...line.split(" "), ...more], planOptions({ values: [], flags: [] })).value))
    .value;
const campaign = async (line) => (await planOfCampaign(parseOptions(line.split(" "), OPTIONS).value)).value;

test("run platform --preset has the hash of the landing page", async () => {
  const { value: run } = await openSpec(resolveLink("", CATALOG_IDS).address, async (name) =>
    readResource(name),
  );
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  expect(JSON.parse((await cli("run platform --preset --until 1s --json")).stdout).hash).toBe(
    run.world.hash(),
  );
});

test("runs and campaigns get the gallery's parameters of every scenario", async () => {
  for (const { id, preset = {} } of SUMMARIES) {
    const { parameters } = optionsFor(id, 42, preset);
    expect((await plan(`${id} --preset`)).parameters, id).toEqual(parameters);
    expect(setupOf({ scenario: id, isPreset: true, defects: [] }).value.parameters, id).toEqual(parameters);
  }
});

test.each([
  ["--set momentum=0.1,canaryPercent=5", { edition: NEWEST_EDITION, momentum: 0.1, canaryPercent: 5 }],
  ["--set edition=1", { resilience: "off", canaryTest: "threshold" }],
  ["--with security", { with: "security+serving", canaryPercent: 50 }],
  ["--with=", { with: "", edition: NEWEST_EDITION }],
])("%s goes on top of the preset", async (options, expected) => {
  expect((await plan(`platform --preset ${options}`)).parameters).toMatchObject({
    learningRate: 0.4,
    ...expected,
  });
});

// Only the preset has serving, and so knows the limits of this parameter.
test.each([
  "run",
  "export --format journal",
  "iex",
  "alerts",
  "audit export",
  "campaign",
  "speed",
  "travel",
  "study --scenario",
  "experiments --scenario",
])("%s reads the preset", async (command) => {
  const rules = join(folder, "rules.yml");
  writeFileSync(rules, "groups: [{ name: all, rules: [{ alert: Down, expr: up == 0 }] }]");
  const { exitCode, stderr } = await cli(
    `${command} platform --preset --set canaryPercent=500`,
    ...(command === "alerts" ? ["--rules", rules] : []),
  );
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining("canaryPercent must be at most")]);
});

test.each([
  ["run platform --set edition=99", "or latest; got 99, which this version does not have"],
  ["campaign --set edition=new", 'or latest; got "new"'],
  ["run pbft --set edition=latest", 'pbft has no parameter "edition"'],
  ["history --preset --input journal.json", "give --preset or --input, not both"],
  ["run thousand-nodes --preset", "not in the gallery"],
  ["campaign --plant all --preset", "does not go with --plant all"],
])("%s is refused", async (line, reason) => {
  expect(await cli(line)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(reason) });
});

test.each([
  [`platform ${SMALL}`, 1],
  [`platform ${SMALL} --json`, 0],
  [`platform ${SMALL} --set edition=1`, 0],
  [`platform ${SMALL} --preset`, 0],
  ["supervision-basics --until 20ms", 0],
])("run %s has %i lines about a newer edition", async (line, count) => {
  const { exitCode, stdout, stderr } = await cli(`run ${line}`);
  expect([exitCode, (stdout + stderr).match(/^.*edition.*$/gm)?.length ?? 0]).toEqual([0, count]);
});

test("a journal keeps an override that equals the default of edition 1", async () => {
  const file = join(folder, "override.json");
  await cli(`export platform ${SMALL} --set edition=2,resilience=off --format journal --out`, file);
  expect((await cli("run --input", file)).stdout).toContain("equal to the journal's hash");
  expect((await plan("--with serving --input", file)).parameters).toMatchObject({
    resilience: "off",
    canaryTest: "sequential",
  });
  expect((await plan("--set edition=1 --input", file)).parameters).toMatchObject({
    configPush: "off",
    nodes: 1,
  });
});

test.each([
  ["--set", "platform --set edition=latest"],
  ["the user's file", "examples/voting-policy.ts"],
])(
  "a journal and a campaign's repeat command hold the number that latest means in %s",
  async (_where, run) => {
    const file = join(folder, "latest.json");
    const typed = (line, ...more) => runCommand(".", [...line.split(" "), ...more]);
    await typed(`export ${run} ${SMALL} --format journal --out`, file);
    const journal = JSON.parse(readFileSync(file, "utf8"));
    expect(journal.parameters.edition).toBe(NEWEST_EDITION);
    // A journal that is written by hand may say the word.
    writeFileSync(
      file,
      JSON.stringify({ ...journal, parameters: { ...journal.parameters, edition: "latest" } }),
    );
    expect((await typed("run --allow-code --input", file)).stdout).toContain("equal to the journal's hash");
    const { parameters, phaseOptions } = await asTypedIn(".", () => campaign(`${run} --set nodes=3`));
    expect([parameters.edition, phaseOptions]).toEqual([
      NEWEST_EDITION,
      ` --set edition=${NEWEST_EDITION},nodes=3`,
    ]);
  },
);

test("a released journal is edition 1, and replays in another without its old defaults or its hash", async () => {
  const file = "fixtures/released/c27d7183/journals/01-landing.journal.json";
  const { parameters: recorded, hash } = JSON.parse(readFileSync(file, "utf8"));
  // It names none of these, whose defaults are the released behaviour.
  const later = { split: "auto", tuning: "on", drawnDigits: "off", trafficPattern: "steady", tableReader: 2 };
  const parameters = { ...recorded, ...later };
  const [same, newer] = [await plan("--input", file), await plan("--set edition=2 --input", file)];
  expect([same.parameters, same.expectedHash]).toEqual([{ ...parameters, edition: 1 }, hash]);
  expect(newer.parameters).toEqual({
    ...parameters,
    edition: 2,
    canaryTest: "sequential",
    batchWaitMs: 0,
    preprocessing: "extended",
  });
  expect(newer.expectedHash).toBeUndefined();
});

test("a campaign without a scenario runs those that have the edition or a preset", async () => {
  const idsOf = (has) =>
    SUMMARIES.filter(has)
      .map(({ id }) => id)
      .sort();
  const [plain, newest, presets] = await Promise.all(
    ["--seeds 1", "--set edition=latest", "--preset"].map(campaign),
  );
  expect([plain.parameters, plain.editionNote]).toEqual([{}, expect.stringContaining("edition=latest")]);
  expect([newest.scenarios.toSorted(), newest.drawsFeatures]).toEqual([
    idsOf(({ preset }) => preset?.edition),
    true,
  ]);
  expect([presets.scenarios.toSorted(), presets.drawsFeatures]).toEqual([
    idsOf(({ preset }) => preset),
    false,
  ]);
});

test("the command of a failure under --preset repeats it", async () => {
  // The preset's replicas collude, and three of seven are too many.
  const first = await cli("campaign pbft --preset --set faulty=3 --seeds 1 --faults 500ms --threads 1");
  const [report, command] = /^FAILED.*reproduce: mabeam (.*?)$/ms.exec(first.stdout);
  expect(command).toContain("--preset");
  expect((await cli(`${command} --threads 1`)).stdout).toContain(report);
});
