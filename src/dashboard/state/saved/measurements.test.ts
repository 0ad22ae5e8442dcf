// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { installScenario } from "#api/user-code/install.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { putItem } from "./database.ts";
import { itemOf } from "./items.ts";
import { findMeasurements, identifyRun } from "./measurements.ts";

const { records } = JSON.parse(readFileSync("fixtures/released/238098603/indexed-db.json", "utf8")).stores
  .items;
const SERVING = { with: "serving", nodes: 3, agentsPerNode: 1, examplesPerTask: 16 };
/** What 0.8.0 stored for the run with these parameters and seed 6. */
const STORED_KEY = records.find(({ data }) => data.baseKey?.startsWith('["platform",6,')).data.baseKey;

function identify(given = {}, { seed = 6, addedSpecs = [] } = {}) {
  const known = scenarioNamed("platform", { ...SERVING, ...given });
  const scenario = { ...known, parameters: [...known.parameters, ...addedSpecs] };
  const parameters = resolveParameters(scenario, { ...SERVING, ...given }).value;
  return identifyRun({ scenario: "platform", seed, parameters, inputs: [] }, scenario.parameters);
}

test("a sweep that 0.8.0 stored for a run with serving is found for that run", async () => {
  const sweep = records.find(({ kind }) => kind === "sweep");
  const item = itemOf({ ...sweep, data: { ...sweep.data, baseKey: STORED_KEY } }, "", 1);
  await putItem({ item, files: [] });
  const found = await findMeasurements("sweep");
  expect(found.filter(({ data }) => identify().matches(data.baseKey))).toEqual([item]);
});

test("a parameter that is added later changes nothing while it has its default", () => {
  const addedSpecs = [{ name: "later", initial: 1, min: 0, max: 2 }];
  for (const key of [STORED_KEY, identify().key]) {
    expect(identify({}, { addedSpecs }).matches(key)).toBe(true);
    expect(identify({ later: 2 }, { addedSpecs }).matches(key)).toBe(false);
  }
});

test("a parameter that has been retired changes nothing", () => {
  expect(identify().matches(STORED_KEY.replace("[[", '[["edition",5],['))).toBe(true);
});

test("runs that differ in a feature or in a user's code have different keys", () => {
  expect(identify({ with: "security+serving" }).key).not.toBe(identify().key);
  const [first, second] = ["first", "second"].map((text) => {
    const scenario = installScenario(scenarioNamed("bottleneck"), attachmentOf("own.ts", text).reference);
    const parameters = resolveParameters(scenario, {}).value;
    return identifyRun({ scenario: scenario.id, seed: 1, parameters, inputs: [] }, scenario.parameters);
  });
  expect(first.matches(second.key)).toBe(false);
});

test("the key of another run does not match, and neither does text that is no key", () => {
  const others = [identify({}, { seed: 7 }), identify({ nodes: 4 }), identify({ batchWaitMs: 5 })];
  expect(others.map(({ matches }) => matches(STORED_KEY))).toEqual([false, false, false]);
  expect(["", "[]", others[2].key].map(identify().matches)).toEqual([false, false, false]);
});
