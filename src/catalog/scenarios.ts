/** Every scenario with its code, for the command line and tests. The page uses `load-scenario.ts` instead. */

import { ensure, err, ok, type Result } from "#beam/base/index.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { PLATFORM_FEATURES } from "./generated/features.ts";
import { SCENARIO_LISTS } from "./generated/scenarios.ts";
import { noSuchScenario, providedScenario } from "./load-scenario.ts";
import { SUMMARIES } from "./summaries.ts";
import { addFeatures, requestedFeatures } from "./with-features.ts";

const BY_ID: ReadonlyMap<string, Scenario> = new Map(SCENARIO_LISTS.flat().map((one) => [one.id, one]));

/** The listed scenarios, in menu order. */
export const SCENARIOS: readonly Scenario[] = SUMMARIES.map(({ id }) =>
  ensure(BY_ID.get(id), `a manifest lists the scenario ${id}, but its feature does not export it`),
);

/** The scenario with the features that the parameter `with` adds to it. */
export function withFeaturesOf(scenario: Scenario, parameters: Parameters): Result<Scenario> {
  const ids = requestedFeatures(scenario, parameters);
  if (!ids.ok) return ids;
  return addFeatures(
    scenario,
    PLATFORM_FEATURES.filter(({ id }) => ids.value.includes(id)),
  );
}

/** A listed or unlisted scenario. `nodes` applies to one that comes in any size. */
export function findScenario(id: string, nodes?: number): Result<Scenario> {
  const scenario = providedScenario(id) ?? BY_ID.get(id);
  if (scenario === undefined) return err(noSuchScenario(id));
  if (scenario.requiredFeatures !== undefined) return withFeaturesOf(scenario, {});
  return ok(nodes === undefined ? scenario : (scenario.withNodes?.(nodes) ?? scenario));
}
