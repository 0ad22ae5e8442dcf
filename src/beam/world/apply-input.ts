/**
 * Applies an input to a world. An invalid input, or one whose target is gone, does nothing: replaying a
 * journal with another seed must not fail.
 */

import type { Action } from "./faults/action.ts";
import type { Affected } from "./faults/action-spec.ts";
import { actionsOf } from "./faults/core-actions.ts";
import { whyInvalid } from "./invalid-action.ts";

export function applyInput(world: Affected, action: Action, inputSeq: number): void {
  const spec = actionsOf(world.scenario).find(action.kind);
  if (spec !== undefined && whyInvalid(world.scenario, action) === undefined)
    spec.apply(world, action, inputSeq);
}
