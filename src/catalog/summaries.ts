/** What there is to open, in menu order: known without loading the code of any scenario. */

import type { FeatureManifest, ScenarioEntry } from "../analysis/catalog.ts";
import { MANIFESTS } from "./generated/manifests.ts";

/** The first is the default scenario. */
export const SUMMARIES: readonly ScenarioEntry[] = MANIFESTS.flatMap(({ scenarios }) => scenarios).sort(
  (a, b) => a.position - b.position,
);

/** The id of the feature that has this scenario. */
export function featureOf(scenario: string): string | undefined {
  return MANIFESTS.find((manifest) => scenarioIdsOf(manifest).includes(scenario))?.id;
}

export function scenarioIdsOf({ scenarios, unlistedScenarios = [] }: FeatureManifest): readonly string[] {
  return [...scenarios.map(({ id }) => id), ...unlistedScenarios];
}
