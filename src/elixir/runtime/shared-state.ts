/** Operations on what processes share: signals, names, registries and the node's settings. */

import type { Context, Term } from "../../engine/kernel/index.ts";
import { context } from "./errors.ts";
import type { Code } from "./machine.ts";

/**
 * Every such native function is made here and listed as `blocking`, so that this is the one place where another process can
 * be scheduled before the operation. `operation` may return `waitFor(…)`.
 */
export function onSharedState(operation: (ctx: Context, ...args: Term[]) => Term): Code {
  return (...args) => operation(context(), ...args);
}
