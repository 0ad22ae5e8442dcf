/** Carries a run's parameters over to the same scenario with other features. */

import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { type Parameters, type ParameterValue, resolveParameters } from "#beam/world/scenario.ts";
import { loadScenario } from "#catalog/load-scenario.ts";
import { featureIdsIn, WITH_PARAMETER } from "#mabeam/platform/index.ts";
import type { CarriedParameters, FeatureChange, Reply } from "./protocol.ts";
import { CODE_PARAMETER } from "./user-code.ts";

/** A value that was only the old default is left out, so that the new features can give it another. */
export async function changeFeatures(change: FeatureChange): Promise<Reply<CarriedParameters>> {
  const { scenario, parameters = {} } = change;
  const list = featureIdsIn(change.features.join()).join("+");
  const chosen: Parameters = list === "" ? {} : { [WITH_PARAMETER]: list };
  const [before, after] = await Promise.all([
    loadScenario(scenario, parameters),
    loadScenario(scenario, chosen),
  ]);
  if (!before.ok) return before;
  if (!after.ok) return after;
  const kept: Record<string, ParameterValue> = { ...chosen };
  const resets: string[] = [];
  const defaults = defaultsOf(before.value.parameters);
  for (const { name } of before.value.parameters) {
    const value = parameters[name];
    const isSet = value !== undefined && (value !== defaults[name] || name === CODE_PARAMETER);
    if (!isSet || name === WITH_PARAMETER || after.value.parameters.every((spec) => spec.name !== name))
      continue;
    const checked = resolveParameters(after.value, { [name]: value });
    if (checked.ok) kept[name] = value;
    else resets.push(checked.error);
  }
  return { ok: true, value: { parameters: kept, resets } };
}
