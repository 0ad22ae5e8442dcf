/** `--preset`: the parameters with which the gallery opens a scenario, with the user's settings on top. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { providedScenario } from "#catalog/load-scenario.ts";
import { withFeaturesOf } from "#catalog/scenarios.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { featureIdsIn, WITH_PARAMETER } from "#mabeam/platform/index.ts";

/**
 * Features in `settings` are added to the preset's, and an empty list removes those. As in the page's features menu, a value
 * of the preset that the resulting features refuse returns to its default.
 */
export function withPreset(found: Scenario, settings: Parameters): Result<Parameters> {
  if (providedScenario(found.id) === found)
    return err("--preset opens a scenario of the gallery; your own code sets its parameters itself");
  const entry = SUMMARIES.find(({ id }) => id === found.id);
  if (entry === undefined) return err(`--preset: ${found.id} is not in the gallery`);
  const { preset = {} } = entry;
  const added = settings[WITH_PARAMETER];
  if (added === undefined) return ok({ ...preset, ...settings });
  const features = {
    [WITH_PARAMETER]: added && featureIdsIn([preset[WITH_PARAMETER], added].join()).join("+"),
  };
  const before = withFeaturesOf(found, preset);
  if (!before.ok) return before;
  const after = withFeaturesOf(found, features);
  if (!after.ok) return after;
  const kept = Object.entries(overridesIn(before.value.parameters, preset)).filter(
    ([name, value]) => resolveParameters(after.value, { [name]: value }).ok,
  );
  return ok({ ...Object.fromEntries(kept), ...settings, ...features });
}
