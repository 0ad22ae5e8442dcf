/** Loads a scenario's code on demand: only the folder that it belongs to is fetched. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { loadCode } from "#worker/load-code.ts";
import { folderOf } from "./folders.ts";
import { SCENARIO_FOLDERS } from "./generated/folders.ts";
import { SCENARIO_LOADERS } from "./generated/scenario-loaders.ts";

let provided: Scenario | undefined;

/** Sets this thread's scenario from a user's file. It hides a built-in one with the same id. */
export function provideScenario(scenario: Scenario | undefined): void {
  provided = scenario;
}

export function providedScenario(id: string): Scenario | undefined {
  return provided?.id === id ? provided : undefined;
}

/** Give the parameters of a run that is about to open: the CSV reader and further features are fetched only if they name them. */
export async function loadScenario(id: string, parameters: Parameters = {}): Promise<Result<Scenario>> {
  if (parameters["data" satisfies keyof PlatformParameters])
    (await loadCode(() => import("#worker/table-reader.ts"))).installTableReader();
  const scenario =
    providedScenario(id) ??
    (await loadCode(async () => SCENARIO_LOADERS[folderOf(id) ?? ""]?.()))?.find((known) => known.id === id);
  if (scenario === undefined) return err(noSuchScenario(id));
  return loadFeaturesOf(scenario, parameters);
}

/** The scenario with the features that it requires, and those that the parameter `with` adds. */
export async function loadFeaturesOf(scenario: Scenario, parameters: Parameters): Promise<Result<Scenario>> {
  return parameters["with" satisfies keyof PlatformParameters] || scenario.requiredFeatures?.length
    ? (await loadCode(() => import("./load-features.ts"))).loadFeatures(scenario, parameters)
    : ok(scenario);
}

export function noSuchScenario(id: string): string {
  return `there is no scenario "${id}"; choose one of: ${[...SCENARIO_FOLDERS.keys()].sort().join(", ")}`;
}
