/** Changes to a scenario that must outlast the adding of features, which builds the scenario anew. */

import { ok } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";

declare module "#beam/world/scenario.ts" {
  interface Scenario {
    /** Ids of built-in features that its host has to load and add, whatever the parameter `with` says. */
    readonly requiredFeatures?: readonly string[];
  }
}

export function adaptScenario(scenario: Scenario, adapt: (scenario: Scenario) => Scenario): Scenario {
  const { withFeatures, withBuiltInTuner } = scenario;
  if (withFeatures === undefined) return adapt(scenario);
  return {
    ...adapt(scenario),
    ...(withBuiltInTuner && { withBuiltInTuner: () => adaptScenario(withBuiltInTuner(), adapt) }),
    withFeatures(added) {
      const next = withFeatures(added);
      return next.ok ? ok(adaptScenario(next.value, adapt)) : next;
    },
  };
}
