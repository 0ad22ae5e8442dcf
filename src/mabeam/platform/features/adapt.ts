/** Changes to a scenario that must outlast the adding of features, which builds the scenario anew. */

import { ok } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";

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
