/** Calls the scenario's function from a process. */

import { ensure } from "#beam/base/index.ts";
import { type Context, type EventsOf, emit, exit, type Term } from "#beam/kernel/index.ts";
import { logCall } from "./call-log.ts";
import { functionIn, PYTHON, type State } from "./contract.ts";
import { NULL_FOR_NONE, STATE_DROPPED } from "./names.ts";

const CALL_FAILED = {
  description: "A call raised an exception or ran out of steps, and its process exits.",
  importance: 2,
  measurements: [],
  metadata: ["caller", "error"],
} as const;

export const PYTHON_EVENTS = {
  "python.call_failed": CALL_FAILED,
  "elixir.call_failed": CALL_FAILED,
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof PYTHON_EVENTS> {}
}

/** The caller keeps the new state for its next call. If the call fails, the caller exits. */
export function callFunction(
  ctx: Context,
  caller: string,
  input: Term,
  state: State,
): { readonly result: Term; readonly state: State } {
  const { language, call } = ensure(functionIn(ctx.code), "the scenario has a user's function");
  const given = state === PYTHON.noState && ctx.hasDefect(NULL_FOR_NONE) ? "null" : state;
  const outcome = call({ input, state: given, seed: ctx.draw(language.id), timeUs: ctx.now() });
  logCall(ctx, language, { caller, pid: ctx.self, atUs: ctx.now(), input, state, outcome });
  if (outcome.ok)
    return { result: outcome.result, state: ctx.hasDefect(STATE_DROPPED) ? language.noState : outcome.state };
  emit(ctx, `${language.id}.call_failed`, { caller, error: outcome.error });
  return exit([`${language.id}_error`, outcome.error]);
}
