/**
 * Inputs are actions with a virtual time: everything that reaches a world from outside.
 *
 * An input takes effect before any other event of its instant. A new input gets the next free microsecond, so that a
 * replay applies it after exactly the same events.
 */

import type { InputRecord } from "./faults/action.ts";

export type { Action, InputRecord } from "./faults/action.ts";
export { describeAction } from "./faults/describe-action.ts";
export { parseAction } from "./faults/parse-action.ts";
export { nodeIndexOf, parseLink, parsePid } from "./faults/targets.ts";

/** The time of an input, or for a flapping link the end of its last period. */
export function endOfInputUs({ atUs, action }: InputRecord): number {
  return action.kind === "flap_link" ? atUs + Math.ceil(action.periodMs * action.count * 1_000) : atUs;
}
