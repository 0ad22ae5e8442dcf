/**
 * Inputs are actions with a virtual time: everything that reaches a world from outside.
 *
 * An input takes effect before any other event of its instant. A new input gets the next free microsecond, so that a
 * replay applies it after exactly the same events.
 */

export type { Action, InputRecord } from "./faults/action.ts";
export { describeAction } from "./faults/describe-action.ts";
export { parseAction } from "./faults/parse-action.ts";
export { nodeIndexOf, parseLink, parsePid } from "./faults/targets.ts";
