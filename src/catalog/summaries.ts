/** What there is to open, in menu order: known without loading the code of any scenario. */

import type { ScenarioEntry } from "#analysis/catalog.ts";
import type { FeatureSummary } from "#mabeam/platform/index.ts";
import { MANIFESTS } from "./generated/manifests.ts";

export const SUMMARIES: readonly ScenarioEntry[] = MANIFESTS.flatMap(({ scenarios }) => scenarios).sort(
  (a, b) => a.position - b.position,
);

/** The features that can be added to the platform. A campaign's seed draws them by position, and `agent-pools` was released last. */
export const FEATURE_SUMMARIES: readonly FeatureSummary[] = MANIFESTS.flatMap(
  ({ platformFeature }) => platformFeature ?? [],
).sort((a, b) => Number(a.id === "agent-pools") - Number(b.id === "agent-pools"));
