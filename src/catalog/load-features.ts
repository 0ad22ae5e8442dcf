/** Fetches the code of the features that a run adds to its scenario, and of no others. */

import { ensure, type Result } from "../engine/base/index.ts";
import type { Parameters, Scenario } from "../engine/world/scenario.ts";
import { FEATURE_LOADERS } from "./generated/feature-loaders.ts";
import { MANIFESTS } from "./generated/manifests.ts";
import { addFeatures, requestedFeatures } from "./with-features.ts";

export async function loadFeatures(scenario: Scenario, parameters: Parameters): Promise<Result<Scenario>> {
  const ids = requestedFeatures(scenario, parameters);
  if (!ids.ok) return ids;
  const folders = MANIFESTS.filter(({ platformFeature }) => ids.value.includes(platformFeature?.id ?? ""));
  const loading = folders.map(({ id }) =>
    ensure(FEATURE_LOADERS[id], `the feature ${id} has no feature.ts`)(),
  );
  return addFeatures(scenario, await Promise.all(loading));
}
