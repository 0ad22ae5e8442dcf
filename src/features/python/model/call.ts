/** Calls the scenario's Python function from a process. */

import { ensure } from "../../../engine/base/index.ts";
import { type Code, type Context, exit, type Module, type Term } from "../../../engine/kernel/index.ts";
import { logCall } from "./call-log.ts";
import { NO_STATE, type PythonFunction } from "./contract.ts";
import { NULL_FOR_NONE, STATE_DROPPED } from "./names.ts";

export const PYTHON_EVENTS = {
  "python.call_failed": {
    description: "A call raised an exception or ran out of steps, and its process exits.",
    importance: 2,
    measurements: [],
    metadata: ["caller", "error"],
  },
} as const;

const FUNCTION = "python_function";

/** A function cannot be process state, so it is part of the nodes' code. */
export function functionModule(python: PythonFunction): Module {
  return { name: FUNCTION, callbacks: python };
}

export function functionIn(code: Code): PythonFunction | undefined {
  return code.get(FUNCTION)?.callbacks as PythonFunction | undefined;
}

/** The caller keeps the new state for its next call. If the call fails, the caller exits. */
export function callPython(
  ctx: Context,
  caller: string,
  input: Term,
  state: string,
): { readonly result: Term; readonly state: string } {
  const python = ensure(functionIn(ctx.code), "the scenario has a Python function");
  const literal = state === NO_STATE && ctx.hasDefect(NULL_FOR_NONE) ? "null" : state;
  const outcome = python.call({ input, state: literal, seed: ctx.draw("python"), timeUs: ctx.now() });
  logCall(ctx, { caller, pid: ctx.self, atUs: ctx.now(), input, state, outcome });
  if (outcome.ok)
    return { result: outcome.result, state: ctx.hasDefect(STATE_DROPPED) ? NO_STATE : outcome.state };
  ctx.emit("python.call_failed", { caller, error: outcome.error });
  return exit(["python_error", outcome.error]);
}
