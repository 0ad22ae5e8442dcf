import { expect, it } from "vitest";
import { resolveParameters } from "../engine/world/scenario.ts";
import { platform } from "../features/dashboard/scenarios/platform.ts";
import { readResources } from "../host/node/resources.ts";
import { neededParts } from "../platform/cluster/parts/needed.ts";
import { FEATURE_VARIABLES } from "../platform/tuning/model/index.ts";
import { PLATFORM_FEATURES } from "./generated/features.ts";
import { addFeatures } from "./with-features.ts";

it.each([
  [1, "crash_node", []],
  [2, "crash_node", ["edition2Rules"]],
  [3, "crash_node", ["edition3Rules"]],
  [1, "run_tests", ["selfTests"]],
  [1, "registry_drill", ["selfTests"]],
  [1, "console", ["selfTests"]],
])("edition %i with the action %s needs %j", (edition, kind, parts) => {
  expect(neededParts([], { edition }, [{ action: { kind } }])).toEqual(parts);
});

it("no feature has a measured variable in a run that would not load the search", () => {
  const without = PLATFORM_FEATURES.filter(
    (feature) => feature.variablesIn && !neededParts([feature], {}, []).includes("measuredSearch"),
  );
  expect(without.map(({ id }) => id)).toContain("serving");
  for (const feature of without) {
    const scenario = addFeatures(platform, [feature]).value;
    const parameters = resolveParameters(scenario, { edition: 3 }).value;
    const modules = scenario.code(parameters, readResources(scenario, parameters));
    const variables = FEATURE_VARIABLES.valuesIn({ code: new Map(modules.map((one) => [one.name, one])) });
    expect(variables.length).toBeGreaterThan(0);
    expect(variables.filter(({ measure }) => measure !== undefined)).toEqual([]);
  }
});
