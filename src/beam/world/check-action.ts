/** Checks an action against the current state of a world. */

import type { Action } from "./faults/action.ts";
import { whyInvalid } from "./invalid-action.ts";
import type { World } from "./world.ts";

/** Why a user's action is refused at this moment; undefined when it can be applied. */
export function checkAction(world: World, action: Action): string | undefined {
  return whySkipped(world, action) ?? world.actions.get(action.kind).whyRefused?.(world, action);
}

/** Why a scheduled input has no effect at this moment; undefined when it has one. */
export function whySkipped(world: World, action: Action): string | undefined {
  return whyInvalid(world.scenario, action) ?? world.actions.get(action.kind).whySkipped?.(world, action);
}
