/** Writes the script of a scenario as a fault plan. */

import { assert } from "../base/index.ts";
import type { InputRecord } from "./faults/action.ts";
import type { ActionSpec } from "./faults/action-spec.ts";
import { CORE_ACTIONS } from "./faults/core-actions.ts";
import { compilePlan } from "./faults/plan.ts";
import { readPlan } from "./faults/plan-text.ts";

/** `extra`: the actions that the text uses beyond the core ones. */
export function scriptOf(text: string, extra?: readonly ActionSpec[]): readonly InputRecord[] {
  const actions = CORE_ACTIONS.with(extra);
  const plan = readPlan(text, actions);
  assert(plan.ok, `a scenario's script cannot be read: ${plan.ok ? "" : plan.error}`);
  return compilePlan(plan.value, actions);
}
