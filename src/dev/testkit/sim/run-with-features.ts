/** A run of the platform with features and a plan, advanced to a given time. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import type { PlatformFeature } from "../../../platform/cluster/index.ts";
import { optionsFor } from "./open-run.ts";
import { playFeatures } from "./play-features.ts";

interface Extras {
  readonly plan?: string;
  readonly defects?: readonly string[];
  /** A feature of the test's own, which comes after the others. */
  readonly own?: Partial<PlatformFeature>;
}

export function platformAfter(
  seconds: number,
  parameters: Parameters,
  { plan = "", defects = [], own }: Extras = {},
): Run {
  const options = optionsFor("platform", 1, parameters);
  const feature = { id: "own", title: "Own", summary: "", order: 100, ...own };
  const extended = own && options.scenario.withFeatures?.([...(options.scenario.features ?? []), feature]);
  if (extended?.ok === false) throw new Error(extended.error);
  const scenario = extended?.value ?? options.scenario;
  const { run } = playFeatures(parameters, plan, 1, { scenario, defects });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return run;
}
