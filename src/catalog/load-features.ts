/** Fetches the code of the features that a run adds to its scenario, and of no others. */

import { ensure, type Result } from "#beam/base/index.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { loadCode } from "#worker/load-code.ts";
import { FEATURE_LOADERS } from "./generated/feature-loaders.ts";
import { PLATFORM_FEATURE_FOLDERS } from "./generated/folders.ts";
import { addFeatures, requestedFeatures } from "./with-features.ts";

export async function loadFeatures(scenario: Scenario, parameters: Parameters): Promise<Result<Scenario>> {
  const ids = requestedFeatures(scenario, parameters);
  if (!ids.ok) return ids;
  const loading = [...PLATFORM_FEATURE_FOLDERS]
    .filter(([id]) => ids.value.includes(id))
    .map(([, folder]) =>
      loadCode(ensure(FEATURE_LOADERS[folder], `the feature ${folder} has no feature.ts`)),
    );
  return addFeatures(scenario, await Promise.all(loading));
}
