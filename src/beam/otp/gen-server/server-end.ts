/**
 * Termination of a gen_server (gen_server.erl: terminate/10): `terminate` runs with the reason, then the process exits with
 * it. A crash in `terminate` replaces the reason and a throw is ignored. The reply of `{stop, Reason, Reply, State}` is sent
 * only after `terminate`.
 */

import { andThen, type Blocking, type Context, exitReasonOf, Raise, type Term } from "../../kernel/index.ts";
import { replyTo } from "./server-call.ts";
import type { From } from "./server-results.ts";
import type { Server } from "./server-state.ts";

/** A plain exit with this reason, as opposed to an error or a throw. */
export function exiting(reason: Term): Raise {
  return new Raise("exit", reason);
}

/** Ends the server; never returns. */
// biome-ignore lint/complexity/useMaxParams: the server and its state are not wrapped in an object
export function endServer(
  ctx: Context,
  server: Server,
  state: Term,
  cause: Raise,
  answer?: readonly [From, Term],
): Blocking<never> {
  const leave = (last: Raise): never => {
    if (answer !== undefined) replyTo(ctx, answer[0], answer[1]);
    throw last;
  };
  return andThen<unknown, never>(
    () => server.callbacksIn(ctx.code).terminate?.(ctx, exitReasonOf(cause), state),
    () => leave(cause),
    (raised) => leave(raised.class === "throw" ? cause : raised),
  );
}
