/** Finds state that the guard cannot see, such as a closure's, by starting the same run twice. */

import { isBuiltOnListed } from "#analysis/catalog.ts";
import { resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import type { UserCode } from "#worker/user-code.ts";
import { CodeError } from "./code-error.ts";
import { loadCode } from "./load.ts";

const UNTIL_US = 5_000_000;
const EVENTS_MAX = 3_000;

/** Throws a `CodeError` if the file does not load or is not deterministic. Returns a scenario that has never run. */
export function checkCode(code: UserCode): Scenario {
  const scenario = loadCode(code);
  // Objectives and voting policies are pure functions, which the guard checks call by call.
  if (isBuiltOnListed(scenario)) return scenario;
  const first = hashOfStart(scenario);
  if (first !== undefined && first !== hashOfStart(scenario)) {
    const message =
      "two runs with the same seed differ, so the code keeps state outside a process, for example in a closure";
    throw new CodeError(code.fileName, undefined, message);
  }
  return loadCode(code);
}

/** Undefined if the run throws. The real run reports that, with its own seed, time and last events. */
function hashOfStart(scenario: Scenario): string | undefined {
  const parameters = resolveParameters(scenario, {});
  if (!parameters.ok) return undefined;
  try {
    const world = new World({ scenario, seed: 1, parameters: parameters.value, resources: {}, isLean: true });
    world.runUntil(UNTIL_US, EVENTS_MAX);
    return world.hash();
  } catch {
    return undefined;
  }
}
