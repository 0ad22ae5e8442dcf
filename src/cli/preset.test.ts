// @module-tag slow
// `--preset` on the command line.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readResource } from "#api/node/resources.ts";
import { parseOptions } from "#api/node/subcommand.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { CATALOG_IDS, resolveLink } from "#dashboard/state/session-address.ts";
import { runCli } from "#testing/testkit/released.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openSpec } from "#worker/open-spec.ts";
import { setupOf } from "./campaign/block.ts";
import { OPTIONS, planOf as planOfCampaign } from "./campaign/plan.ts";
import { planOf, planOptions } from "./run-plan.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-preset-"));
afterAll(() => rmSync(folder, { recursive: true }));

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
  ["--set momentum=0.1,canaryPercent=5", { momentum: 0.1, canaryPercent: 5 }],
  ["--with security", { with: "security+serving", canaryPercent: 50 }],
  ["--with=", { with: "" }],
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
  ["history --preset --input journal.json", "give --preset or --input, not both"],
  ["run thousand-nodes --preset", "not in the gallery"],
  ["campaign --plant all --preset", "does not go with --plant all"],
])("%s is refused", async (line, reason) => {
  expect(await cli(line)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(reason) });
});

test("a campaign without a scenario runs all of them, or with --preset those that have one", async () => {
  const idsOf = (summaries) => summaries.map(({ id }) => id).sort();
  const [plain, presets] = await Promise.all(["--seeds 1", "--preset"].map(campaign));
  expect([plain.scenarios.toSorted(), plain.drawsFeatures]).toEqual([idsOf(SCENARIOS), true]);
  expect([presets.scenarios.toSorted(), presets.drawsFeatures]).toEqual([
    idsOf(SUMMARIES.filter(({ preset }) => preset)),
    false,
  ]);
});
