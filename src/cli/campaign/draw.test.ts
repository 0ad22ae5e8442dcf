// @module-tag slow

import { expect, it } from "vitest";
import { parseOptions } from "#api/node/subcommand.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import { runCli } from "#testing/testkit/released.ts";
import { carryOut, setupOf } from "./block.ts";
import { failureText, journalText } from "./campaign.ts";
import { coverageOf, drawFeatures } from "./draw.ts";
import { OPTIONS, planOf } from "./plan.ts";

const SEEDS = Array.from({ length: 100 }, (_, index) => index + 1);
const planFor = async (line: string) => (await planOf(parseOptions(line.split(" "), OPTIONS).value)).value;

function drawAll(parameters = {}) {
  const block = { scenario: "platform", parameters, defects: [] };
  return SEEDS.map((seed) => drawFeatures(seed, parameters, (drawn) => setupOf(block, drawn).ok));
}

it("a hundred seeds cover every feature, every protocol, the bare platform and nearly all pairs", () => {
  const { features, protocols, seedsWithoutFeatures, pairs } = coverageOf(drawAll());
  expect(Object.keys(features)).toHaveLength(FEATURE_SUMMARIES.length);
  expect(Math.min(...Object.values(features))).toBeGreaterThanOrEqual(10);
  expect(Object.keys(protocols)).toEqual(PROTOCOLS.slice(1));
  expect(seedsWithoutFeatures).toBeGreaterThan(0);
  expect(pairs).toBeGreaterThanOrEqual(50);
});

it("passes over what is refused, and leaves the user's protocol alone", () => {
  const conflicts = ({ features }) => features.includes("edge") && features.includes("serving");
  const drawn = SEEDS.map((seed) => drawFeatures(seed, { protocol: "pbft" }, (one) => !conflicts(one)));
  expect(drawn.filter((one) => conflicts(one) || "protocol" in one)).toEqual([]);
  expect(coverageOf(drawn).features).toMatchObject({ edge: expect.toSatisfy((seeds) => seeds > 0) });
});

it.each([
  ["platform", true],
  ["platform --set nodes=3", true],
  ["platform --with=", false],
  ["platform --set with=serving", false],
  ["platform --plant raft_small_quorum", false],
])("campaign %s draws features: %s", async (line, isDrawn) => {
  expect((await planFor(line)).drawsFeatures).toBe(isDrawn);
});

it("a failure's command and journal carry what was drawn", { timeout: 60_000 }, async () => {
  const options = "--set nodes=3 --faults 500ms --healthy 500ms";
  const plan = await planFor(`platform ${options}`);
  const first = 1 + drawAll(plan.parameters).findIndex((one) => one.features.length === 1 && one.protocol);
  const { parameters, phases, drawsFeatures } = plan;
  const block = { scenario: "platform", parameters, drawsFeatures, defects: [], first, count: 1, ...phases };
  const [report] = carryOut({ ...block, until: null, shrinkMax: 0 }).seeds;
  const { features, protocol } = report.drawn;
  expect(JSON.parse(journalText(block, report)).parameters).toMatchObject({ with: features[0], protocol });
  const command = failureText(report, plan).split("reproduce: mabeam ")[1];
  const { stdout } = await runCli(...command.split(" "), "--threads", "1", "--json");
  expect(JSON.parse(stdout.split("\n")[0]).hash).toBe(report.outcome.hash);
});
