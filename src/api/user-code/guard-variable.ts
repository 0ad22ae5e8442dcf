/** Puts the functions of a user's variable behind the guard. */

import type { TuningContext, VariableDefinition } from "#mabeam/variable-definition/index.ts";
import type { Guard } from "./guard.ts";

/**
 * Loop iterations in a variable's function, which may be a real computation, such as simulating a workload.
 * @limit Your code
 */
const ITERATIONS_MAX = 200_000_000;
/** So many first calls are made twice, to see whether the function keeps state. */
const REPEATED_CALLS = 5;

type Callback = (value: unknown, second?: unknown) => unknown;

/** Anything else than a definition is left for `defineFeature` to refuse. */
export function guardVariable(guard: Guard, definition: VariableDefinition): VariableDefinition {
  if (typeof definition !== "object" || definition === null) return definition;
  const fields = Object.entries(definition).map(([field, value]) => [
    field,
    typeof value === "function" ? guard.wrap(checkedForPurity(guard, field, value), ITERATIONS_MAX) : value,
  ]);
  return Object.fromEntries(fields) as VariableDefinition;
}

function checkedForPurity(guard: Guard, field: string, callback: Callback): Callback {
  let calls = 0;
  return (value, second) => {
    if (calls++ >= REPEATED_CALLS) return callback(value, second);
    const drawn: number[] = [];
    // The second call gets the random numbers of the first.
    const callOnce = (): unknown => {
      if (field !== "measure" && field !== "candidates") return callback(value, second);
      const context = second as TuningContext;
      let at = 0;
      const random = (): number => {
        if (at === drawn.length) drawn.push(context.random());
        return drawn[at++] as number;
      };
      return callback(value, Object.freeze({ ...context, random }));
    };
    const result = callOnce();
    if (JSON.stringify(callOnce()) === JSON.stringify(result)) return result;
    throw guard.impure(`${field} gave two results for the same input. It must not keep state between calls`);
  };
}
