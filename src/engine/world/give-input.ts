/**
 * Gives a world an input: it takes effect in the next microsecond.
 *
 * Not a method of the world, because judging an input takes more code than a first visit needs before anybody acts.
 */
import { err, ok, type Result } from "../base/index.ts";
import { checkAction } from "./check-action.ts";
import type { Action, InputRecord } from "./input.ts";
import type { World } from "./world.ts";

/** The entry in the journal, or why the world refuses. */
export function giveInput(world: World, action: Action): Result<InputRecord> {
  const problem = checkAction(world, action);
  return problem === undefined ? ok(world.take(action)) : err(problem);
}
