/** The actions that every scenario supports, and the full set of one scenario. */

import type { Scenario } from "../scenario.ts";
import { ActionSet } from "./action-set.ts";
import { CLASS_TALLY } from "./class-actions.ts";
import { CONSOLE_ACTIONS } from "./console-actions.ts";
import { IMPAIRMENT_ACTIONS } from "./impairment-actions.ts";
import { NODE_ACTIONS } from "./node-actions.ts";
import { PARTITION_ACTIONS } from "./partition-actions.ts";
import { PROCESS_ACTIONS } from "./process-actions.ts";

export const CORE_ACTIONS: ActionSet = new ActionSet([
  ...PROCESS_ACTIONS,
  ...NODE_ACTIONS,
  ...PARTITION_ACTIONS,
  ...IMPAIRMENT_ACTIONS,
  ...CONSOLE_ACTIONS,
  CLASS_TALLY,
]);

const SETS = new WeakMap<object, ActionSet>();

export function actionsOf({ actions }: Pick<Scenario, "actions">): ActionSet {
  if (actions === undefined) return CORE_ACTIONS;
  const set = SETS.get(actions) ?? CORE_ACTIONS.with(actions);
  SETS.set(actions, set);
  return set;
}
