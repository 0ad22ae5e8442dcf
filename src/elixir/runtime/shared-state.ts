/** Operations on what processes share: signals, names, registries and tables. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { context } from "./errors.ts";
import { type Code, MACHINE } from "./machine.ts";
import { countOperation } from "./work.ts";

type Operation = (ctx: Context, ...args: Term[]) => Term;

/**
 * Every such native function is made here and listed as `blocking`, so that this is the one place where another process can
 * be scheduled before the operation. `operation` may return `waitFor(…)`.
 */
export function onSharedState(operation: Operation): Code {
  const native: Code = (...args) => {
    countOperation();
    return MACHINE.scheduler === undefined
      ? operation(context(), ...args)
      : schedule(native, operation, args);
  };
  return native;
}

/** It is a function of its own, so that an ordinary run allocates no closure. */
function schedule(native: Code, operation: Operation, args: readonly Term[]): Term {
  return MACHINE.scheduler?.operate(native, args, () => operation(context(), ...args));
}
