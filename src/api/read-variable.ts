/** Public API: the current value of a variable, for any process of the platform. */

import { currentValue } from "#mabeam/platform/index.ts";
import type { Context, Term } from "./processes.ts";

/**
 * The newest value of a variable that this node knows. It never waits, so a node that is cut off gives an older value, and
 * one that is starting gives a feature's variable its initial value. Undefined for a name that the node does not know.
 *
 * @example
 * // In a process:
 * readVariable(ctx, "no_such_variable"); // => undefined
 */
export function readVariable<T = Term>(ctx: Context, name: string): T {
  return currentValue(ctx, name) as T;
}
