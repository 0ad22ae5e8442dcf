/**
 * Handling of a gen_server callback's return value (gen_server.erl: handle_common_reply, loop).
 *
 * Invariants
 * - `handleContinue` runs before the next message.
 * - A thrown term counts as the callback's return value, as in OTP.
 * - When a callback fails, `terminate` sees the state that the callback was given.
 */
// biome-ignore-all lint/complexity/useMaxParams: the server and its state are not wrapped in an object

import { andThen, type Blocking, type Context, isBlocking, Raise, type Term } from "../../kernel/index.ts";
import { replyTo } from "./server-call.ts";
import { endServer, exiting } from "./server-end.ts";
import { type From, isThen, type Then } from "./server-results.ts";
import { IDLE, type Idling, type Server } from "./server-state.ts";

/** The next process state, or a blocking computation that returns it. */
export type Turn = Term | Blocking<Term>;

/** Acts on a callback's result. `state` is the state that the callback was given. */
export function follow(ctx: Context, server: Server, state: Term, result: unknown, from?: From): Turn {
  if (Array.isArray(result)) {
    const kind = result[0];
    const { length } = result;
    if (kind === "noreply" && length === 2) return result[1];
    if (kind === "noreply" && length === 3 && isThen(result[2]))
      return proceed(ctx, server, result[1], result[2]);
    if (kind === "reply" && from !== undefined && (length === 3 || (length === 4 && isThen(result[3])))) {
      replyTo(ctx, from, result[1]);
      return proceed(ctx, server, result[2], result[3]);
    }
    if (kind === "stop" && length === 3) return endServer(ctx, server, result[2], exiting(result[1]));
    if (kind === "stop" && length === 4 && from !== undefined)
      return endServer(ctx, server, result[3], exiting(result[1]), [from, result[2]]);
  }
  if (isBlocking(result)) return followLater(ctx, server, state, result, from);
  return endServer(ctx, server, state, exiting(["bad_return_value", result as Term]));
}

function followLater(ctx: Context, server: Server, state: Term, code: Blocking<unknown>, from?: From): Turn {
  return andThen<unknown, Term>(
    () => code,
    (result) => follow(ctx, server, state, result, from),
    (raised) => rescue(ctx, server, state, raised, from),
  );
}

/** Handles an exception from a callback. */
export function rescue(ctx: Context, server: Server, state: Term, raised: unknown, from?: From): Turn {
  if (!(raised instanceof Raise)) throw raised;
  return raised.class === "throw"
    ? follow(ctx, server, state, raised.reason, from)
    : endServer(ctx, server, state, raised);
}

/** Applies `then` (a continue or an idle timeout) before the server takes its next message. */
export function proceed(ctx: Context, server: Server, state: Term, then: Then | undefined): Turn {
  if (then === undefined || then === "hibernate") return state;
  if ("continue" in then) return runOther(ctx, server, state, "handleContinue", then.continue);
  const { timeoutUs: us, message } = then;
  if (us === Number.POSITIVE_INFINITY) return state;
  if (message === undefined) return armed(ctx, state, us);
  // As in OTP, such a timeout of 0 comes before the messages that wait.
  if (us === 0) return runOther(ctx, server, state, "handleInfo", message);
  return [IDLE, state, { timer: ctx.startTimer(us, ctx.self, IDLE), us, message }];
}

export function runOther(
  ctx: Context,
  server: Server,
  state: Term,
  role: "handleInfo" | "handleContinue",
  argument: Term,
): Turn {
  const callbacks = server.callbacksIn(ctx.code);
  let result: unknown;
  try {
    if (role === "handleInfo") {
      if (callbacks.handleInfo === undefined) return state;
      result = callbacks.handleInfo(ctx, argument, state);
    } else {
      if (callbacks.handleContinue === undefined) missing(server, "handle_continue");
      result = callbacks.handleContinue(ctx, argument, state);
    }
  } catch (raised) {
    return rescue(ctx, server, state, raised);
  }
  return follow(ctx, server, state, result);
}

/** Starts an idle timeout. */
export function armed(ctx: Context, state: Term, us: number): Idling {
  return [IDLE, state, { timer: ctx.startTimer(us, ctx.self, IDLE), us }];
}

/** Raises `undef` for a message that the server has no callback for. */
export function missing({ module }: Server, callback: string): never {
  throw new Raise("error", ["undef", module, callback]);
}
