/** Writes the script of a scenario as a fault plan. */

import { assert } from "../base/index.ts";
import type { InputRecord } from "./faults/action.ts";
import type { ActionSpec } from "./faults/action-spec.ts";
import { CORE_ACTIONS } from "./faults/core-actions.ts";
import { compilePlan } from "./faults/plan.ts";
import { readPlan } from "./faults/plan-text.ts";
import type { Scenario } from "./scenario.ts";

/** `extra`: the actions that the text uses beyond the core ones. */
export function scriptOf(text: string, extra?: readonly ActionSpec[]): readonly InputRecord[] {
  const actions = CORE_ACTIONS.with(extra);
  const plan = readPlan(text, actions);
  assert(plan.ok, `a scenario's script cannot be read: ${plan.ok ? "" : plan.error}`);
  return compilePlan(plan.value, actions);
}

const SCRIPTED = { name: "scripted", title: "Inject the scenario's own faults", initial: true } as const;

/**
 * A script that `scripted=false` leaves out, so that the faults are the user's to choose. `setup` runs in either case.
 * Boot arguments are hashed, so the parameter must stay out of them.
 */
export function optionalScript(
  parameters: Scenario["parameters"],
  faults: string,
  setup = "",
): Pick<Scenario, "parameters"> & Required<Pick<Scenario, "script" | "withParameters">> {
  const script = scriptOf(setup + faults);
  const calm = setup === "" ? [] : scriptOf(setup);
  return {
    parameters: [...parameters, SCRIPTED],
    script,
    withParameters: (given) => (given[SCRIPTED.name] === false ? { script: calm } : {}),
  };
}
