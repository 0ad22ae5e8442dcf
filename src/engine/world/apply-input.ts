/**
 * Applies an input to a world or a shard. An invalid input, or one whose target is gone, does nothing: replaying a
 * journal with another seed must not fail.
 */

import type { Action } from "./faults/action.ts";
import type { Affected } from "./faults/action-spec.ts";
import { actionsOf } from "./faults/core-actions.ts";
import { whyInvalid } from "./invalid-action.ts";

export function applyInput(world: Affected, action: Action, inputSeq: number): void {
  if (whyInvalid(world.scenario, action) === undefined)
    actionsOf(world.scenario).get(action.kind).apply(world, action, inputSeq);
}
