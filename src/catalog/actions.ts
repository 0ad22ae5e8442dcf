/** Every action of the engine, the platform and the features, for parsers that have no scenario. Not for the first load. */

import type { ActionSet } from "../engine/world/faults/action-set.ts";
import { CORE_ACTIONS } from "../engine/world/faults/core-actions.ts";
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
