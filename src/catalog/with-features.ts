/** Reads the parameter `with`, and adds the features that it names to a scenario. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { featureIdsIn, type PlatformFeature, WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { PLATFORM_FEATURE_FOLDERS } from "./generated/folders.ts";

export function requestedFeatures(scenario: Scenario, parameters: Parameters): Result<readonly string[]> {
  const ids = featureIdsIn([parameters[WITH_PARAMETER], ...(scenario.requiredFeatures ?? [])].join());
  if (ids.length > 0 && scenario.withFeatures === undefined)
    return err(
      `${scenario.id} is not built on the platform, so it takes no features; add them to "platform"`,
    );
  const known = [...PLATFORM_FEATURE_FOLDERS.keys()];
  const unknown = ids.find((id) => !known.includes(id));
  return unknown === undefined
    ? ok(ids)
    : err(`there is no feature "${unknown}"; choose from: ${known.toSorted().join(", ")}`);
}

/** Campaigns and experiments share a scenario's code between runs only while they get the same value. */
const composed = new WeakMap<Scenario, Map<string, Result<Scenario>>>();

export function addFeatures(scenario: Scenario, features: readonly PlatformFeature[]): Result<Scenario> {
  if (features.length === 0 || scenario.withFeatures === undefined) return ok(scenario);
  const known = composed.get(scenario) ?? new Map<string, Result<Scenario>>();
  const key = features.map(({ id }) => id).join();
  const result = known.get(key) ?? scenario.withFeatures(features);
  composed.set(scenario, known.set(key, result));
  return result;
}
