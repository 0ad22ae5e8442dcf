/** What there is to open, in menu order: known without loading the code of any scenario. */

import type { FeatureManifest, ScenarioEntry } from "../analysis/catalog.ts";
import { ensure } from "../engine/base/index.ts";
import type { FeatureSummary } from "../platform/cluster/index.ts";
import { MANIFESTS } from "./generated/manifests.ts";

export const SUMMARIES: readonly ScenarioEntry[] = MANIFESTS.flatMap(({ scenarios }) => scenarios).sort(
  (a, b) => a.position - b.position,
);

/** The features that can be added to the platform. */
export const FEATURE_SUMMARIES: readonly FeatureSummary[] = MANIFESTS.flatMap(
  ({ platformFeature }) => platformFeature ?? [],
);

/** What the page opens when the link names nothing. */
export const DEFAULT_SCENARIO: ScenarioEntry = ensure(SUMMARIES[0], "the catalog has no scenario");

/** The id of the feature that has this scenario. */
export function featureOf(scenario: string): string | undefined {
  return MANIFESTS.find((manifest) => scenarioIdsOf(manifest).includes(scenario))?.id;
}

/** The features whose additions to generic pages apply in this scenario; the first has priority. */
export function extendersOf(scenario: string): readonly string[] {
  const manifest: FeatureManifest | undefined = MANIFESTS.find((one) =>
    scenarioIdsOf(one).includes(scenario),
  );
  return [manifest?.id, manifest?.basedOn].filter((id) => id !== undefined);
}

export function scenarioIdsOf({ scenarios, unlistedScenarios = [] }: FeatureManifest): readonly string[] {
  return [...scenarios.map(({ id }) => id), ...unlistedScenarios];
}
