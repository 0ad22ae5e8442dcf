/** Says which of the platform's parts a run needs. */

import type { InputRecord } from "../../../engine/world/input.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import type { PlatformFeature } from "../features/feature.ts";
import { editionOf } from "../setup/editions.ts";
import { hasLoop } from "../tuning/wiring.ts";
import type { PartName } from "./parts.ts";

/** A console entry can send any message, and so start a suite. */
const STARTS_SELF_TESTS: readonly string[] = ["run_tests", "registry_drill", "console"];

/** `parameters` are resolved. The inputs need not have been validated. */
export function neededParts(
  features: readonly PlatformFeature[],
  parameters: Parameters,
  inputs: readonly Pick<InputRecord, "action">[],
): readonly PartName[] {
  const needed: PartName[] = [];
  if (hasLoop(parameters))
    needed.push(editionOf(parameters).liveTuning === "guarded" ? "edition3Rules" : "edition2Rules");
  // A variable's `measure` may come only with the run's data, so every declared variable counts.
  if (features.some(({ variables = [] }) => variables.length > 0)) needed.push("measuredSearch");
  if (inputs.some((input) => STARTS_SELF_TESTS.includes(input?.action?.kind))) needed.push("selfTests");
  return needed;
}
