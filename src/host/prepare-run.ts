/** Loads the code that a run needs besides its scenario: parts of the platform, and the console. */

import { ok, type Result } from "../engine/base/index.ts";
import { needsConsole } from "../engine/world/console.ts";
import type { InputRecord } from "../engine/world/input.ts";
import type { Parameters, Scenario } from "../engine/world/scenario.ts";
import type { PartName } from "../platform/cluster/index.ts";
import { tryLoadCode } from "./load-code.ts";
import { prepareInputs } from "./load-console.ts";

function loadParts(names?: readonly PartName[]): Promise<Result<unknown>> {
  return tryLoadCode(async () => (await import("../catalog/load-parts.ts")).loadParts(names));
}

/** To be awaited before a world is made, or gets these inputs. Undefined if there is nothing to load. */
export function prepareRun(
  { scenario, parameters }: { readonly scenario: Scenario; readonly parameters: Parameters },
  inputs: readonly Pick<InputRecord, "action">[],
): Promise<Result<unknown>> | undefined {
  const missing = scenario.missingParts?.(parameters, Array.isArray(inputs) ? inputs : []) ?? [];
  const loading = [
    ...(missing.length > 0 ? [loadParts(missing)] : []),
    ...(needsConsole(inputs) ? [prepareInputs(inputs)] : []),
  ];
  if (loading.length === 0) return undefined;
  return Promise.all(loading).then((all) => all.find((one) => !one.ok) ?? ok(undefined));
}

/** For work that chooses its own parameters and inputs, such as a campaign or a lesson. */
export async function prepareAnyRun(scenario: Scenario): Promise<Result<unknown>> {
  return scenario.missingParts === undefined ? ok(undefined) : loadParts();
}
