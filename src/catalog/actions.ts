/** Every action of the engine, the platform and the features, for parsers that have no scenario. Not for the first load. */

import type { ActionSet } from "../engine/world/faults/action-set.ts";
import { CORE_ACTIONS } from "../engine/world/faults/core-actions.ts";
import type { Scenario } from "../engine/world/scenario.ts";
import { ALERT_ACTIONS } from "../platform/foundation/alerts/index.ts";
import { CONSENSUS_ACTIONS } from "../platform/foundation/consensus/index.ts";
import { VARIABLE_ACTIONS } from "../platform/mabeam/variables/index.ts";
import { ACTION_LISTS } from "./generated/actions.ts";

export const ALL_ACTIONS: ActionSet = CORE_ACTIONS.with([
  ...VARIABLE_ACTIONS,
  ...CONSENSUS_ACTIONS,
  ...ALERT_ACTIONS,
  ...ACTION_LISTS.flat(),
]);

/** With the actions that a user's features add to this scenario. */
export function allActionsFor({ actions = [] }: Pick<Scenario, "actions">): ActionSet {
  return ALL_ACTIONS.with(actions.filter(({ family }) => family === "custom"));
}
