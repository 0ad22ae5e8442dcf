/** Opens a run or a variant of it at its beginning. */

import { ok, type Result } from "#beam/base/index.ts";
import { type Resources, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { Run, type RunOptions } from "../run/run.ts";
import type { Variant } from "./variation.ts";

/** What a host has loaded for a run. */
export interface RunSource extends Pick<RunOptions, "knownActions"> {
  readonly scenario: Scenario;
  readonly resources: Resources;
}

export type Observation = Pick<RunOptions, "checks" | "isLean">;

/** For a run of which only the results are read. */
export const UNOBSERVED: Observation = { checks: false, isLean: true };

export function openVariant(source: RunSource, variant: Variant, how: Observation = UNOBSERVED): Result<Run> {
  const { seed, inputs, defects = [] } = variant;
  const scenario = (variant.hasBuiltInTuner && source.scenario.withBuiltInTuner?.()) || source.scenario;
  const parameters = resolveParameters(scenario, variant.parameters ?? {});
  if (!parameters.ok) return parameters;
  return ok(new Run({ ...source, ...how, scenario, parameters: parameters.value, seed, inputs, defects }));
}
