/** What there is to open, in menu order: known without loading the code of any scenario. */

import type { ScenarioEntry } from "../analysis/catalog.ts";
import { ensure } from "../engine/base/index.ts";
import type { FeatureSummary } from "../platform/cluster/index.ts";
import { foldersOf, type RunOutline } from "./folders.ts";
import { MANIFESTS } from "./generated/manifests.ts";

export const SUMMARIES: readonly ScenarioEntry[] = MANIFESTS.flatMap(({ scenarios }) => scenarios).sort(
  (a, b) => a.position - b.position,
);

/** The features that can be added to the platform. A campaign's seed draws them by position, and `agent-pools` was released last. */
export const FEATURE_SUMMARIES: readonly FeatureSummary[] = MANIFESTS.flatMap(
  ({ platformFeature }) => platformFeature ?? [],
).sort((a, b) => Number(a.id === "agent-pools") - Number(b.id === "agent-pools"));

/** What the page opens when the link names nothing. */
export const DEFAULT_SCENARIO: ScenarioEntry = ensure(SUMMARIES[0], "the catalog has no scenario");

/** What a run has for pages to show. */
export function providedBy(run: RunOutline): ReadonlySet<string> {
  const ofScenario = SUMMARIES.find(({ id }) => id === run.scenario)?.provides ?? [];
  // For a feature that a user's file brings, and that is therefore in no manifest.
  const ofFeatures = run.features?.map(({ id }) => `feature:${id}`) ?? [];
  const provided = new Set([...foldersOf(run), ...ofScenario, ...ofFeatures]);
  if (run.isLab === true) provided.add("lab");
  // The loop also visits what it adds.
  for (const name of provided)
    for (const inherited of MANIFESTS.find(({ id }) => id === name)?.provides ?? []) provided.add(inherited);
  return provided;
}
