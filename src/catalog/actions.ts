/** Every action of the engine, the platform and the features, for parsers that have no scenario. Not for the first load. */

import { ActionSet } from "#beam/world/faults/action-set.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { ALERT_ACTIONS } from "#foundation/alerts/index.ts";
import { CONSENSUS_ACTIONS } from "#foundation/consensus/index.ts";
import { VARIABLE_ACTIONS } from "#mabeam/variables/index.ts";
import { ACTION_LISTS } from "./generated/actions.ts";

export const ALL_ACTIONS: ActionSet = CORE_ACTIONS.with([
  ...VARIABLE_ACTIONS,
  ...CONSENSUS_ACTIONS,
  ...ALERT_ACTIONS,
  ...ACTION_LISTS.flat(),
]);

/** All actions and a user's own. A plan tries phrases in order, so the user's come first. */
export function addOwnActions(own: readonly ActionSpec[]): ActionSet {
  if (own.length === 0) return ALL_ACTIONS;
  const builtIn = ALL_ACTIONS.specs.filter(({ kind }) => own.every((one) => one.kind !== kind));
  return new ActionSet([...own, ...builtIn]);
}

/** With the actions that a user's features add to this scenario. */
export function allActionsFor({ actions = [] }: Pick<Scenario, "actions">): ActionSet {
  return addOwnActions(actions.filter(({ family }) => family === "custom"));
}
