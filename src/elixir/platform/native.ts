/** What the native functions of the platform's Elixir API share. */

import { type Blocking, type Context, isBlocking, type Term, work } from "#beam/kernel/index.ts";
import { PLATFORM_ROOT } from "#mabeam/platform/index.ts";
import { context, raiseMessage } from "../runtime/errors.ts";
import { inspected } from "../runtime/execution.ts";
import { type Code, waitFor } from "../runtime/machine.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import { isBinary } from "../terms/kinds.ts";

/** A loop of calls that cost no time would never let the rest of the run go on. */
const CALL_US = 10;
const NAME_LENGTH_MAX = 200;

export type Operation = (ctx: Context) => Term | Blocking<Term>;

/** `prepare` converts the arguments, for which it may call Elixir code. Its operation may wait instead. */
export function onPlatform(prepare: (...args: Term[]) => Operation): Code {
  return (...args) => {
    if (!context().code.has(PLATFORM_ROOT))
      raiseMessage(
        "RuntimeError",
        'this scenario does not run the platform, so it has no Foundation services or MABEAM agents; open the scenario "platform"',
      );
    const operation = prepare(...args);
    return waitFor(function* (ctx) {
      yield* work(CALL_US);
      const result = operation(ctx);
      return isBlocking(result) ? yield* result as Blocking<Term> : result;
    });
  };
}

/** The name in an atom or a string. Any other term is named as it prints. */
export function nameOf(term: Term): string {
  const name = typeof term === "string" ? term : isBinary(term) ? textOf(term) : inspected(term);
  return name.slice(0, NAME_LENGTH_MAX);
}

/** `{:error, {type, message}}`. */
export function failure(type: string, message: string): Term {
  return ["error", [type, stringOf(message)]];
}
