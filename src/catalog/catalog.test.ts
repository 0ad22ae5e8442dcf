import { expect, it } from "vitest";
import { scenarioFolders } from "../../tools/generate/scenario-folders.mjs";
import { MANIFESTS } from "./generated/manifests.ts";
import { SCENARIO_LISTS } from "./generated/scenarios.ts";
import { loadScenario } from "./load-scenario.ts";
import { findScenario } from "./scenarios.ts";
import { SUMMARIES } from "./summaries.ts";

it("every feature has a manifest of plain data, named like its folder", () => {
  expect(MANIFESTS.map(({ id }) => id)).toEqual([...scenarioFolders().keys()]);
  expect(JSON.parse(JSON.stringify(MANIFESTS))).toEqual(MANIFESTS);
});

it("scenario ids and menu positions are unique", () => {
  const ids = SCENARIO_LISTS.flat().map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(new Set(SUMMARIES.map(({ position }) => position)).size).toBe(SUMMARIES.length);
});

it("every scenario that a feature exports can be loaded on demand", async () => {
  for (const scenario of SCENARIO_LISTS.flat()) {
    expect(await loadScenario(scenario.id)).toEqual({ ok: true, value: scenario });
  }
});

it("an unknown id is refused with the choices", async () => {
  const refusal = { ok: false, error: expect.stringContaining("learning-cluster") };
  expect(await loadScenario("toString")).toEqual(refusal);
  expect(findScenario("toString")).toEqual(refusal);
});
