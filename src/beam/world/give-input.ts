/** Checks a user's action and schedules it for the next microsecond. */
import { err, ok, type Result } from "../base/index.ts";
import { checkAction } from "./check-action.ts";
import type { Action, InputRecord } from "./input.ts";
import type { World } from "./world.ts";

/** Returns the journal entry, or the reason why the action is rejected. */
export function giveInput(world: World, action: Action): Result<InputRecord> {
  const problem = checkAction(world, action);
  return problem === undefined ? ok(world.take(action)) : err(problem);
}
