/**
 * The loop of a gen_server: one message, one callback, one next state (gen_server.erl: decode_msg, handle_msg).
 *
 * Invariants
 * - A plain callback that answers `reply` or `noreply` runs without making a generator.
 * - `handleContinue` runs before the next message.
 * - Any message ends a running idle timeout; a timeout that was overtaken is never seen by the server.
 * - A thrown term counts as the callback's return value, as in OTP.
 */

import {
  type Blocking,
  type Context,
  isBlocking,
  isTagged,
  Raise,
  type Ref,
  sequel,
  type Term,
} from "../kernel/index.ts";
import { callbacksOf } from "./gen-server.ts";
import { replyTo } from "./server-call.ts";
import { endServer, exiting } from "./server-end.ts";
import { type From, isThen, type Then } from "./server-results.ts";
import type { ServerState } from "./server-state.ts";
import { hearStop, serveSystem } from "./server-system.ts";

const IDLE = "$gen_idle";

type Turn = ServerState | Blocking<ServerState>;

/** Handles one message. Calls and casts go straight to their callback, and nothing is allocated for them but the next state. */
export function handleMessage(ctx: Context, before: ServerState, message: Term): Turn {
  if (!Array.isArray(message)) return runOther(ctx, disarmed(ctx, before), "handleInfo", message);
  const isCall = message[0] === "$gen_call";
  if (!isCall && message[0] !== "$gen_cast") return handleTuple(ctx, before, message);
  const server = disarmed(ctx, before);
  const { module, state } = server;
  const callbacks = callbacksOf(ctx.code, module);
  const from = isCall ? (message[1] as From) : undefined;
  let result: unknown;
  try {
    if (isCall) {
      if (callbacks.handleCall === undefined) missing(module, "handle_call");
      result = callbacks.handleCall(ctx, message[2], from as From, state);
    } else {
      if (callbacks.handleCast === undefined) missing(module, "handle_cast");
      result = callbacks.handleCast(ctx, message[1], state);
    }
  } catch (raised) {
    return rescue(ctx, server, raised, from);
  }
  // The two usual results, as `follow` would carry them out.
  if (Array.isArray(result)) {
    if (result.length === 2 && result[0] === "noreply") return withState(server, result[1]);
    if (result.length === 3 && result[0] === "reply" && from !== undefined) {
      replyTo(ctx, from, result[1]);
      return withState(server, result[2]);
    }
  }
  return follow(ctx, server, result, from);
}

/** A tuple that is neither call nor cast. */
function handleTuple(ctx: Context, server: ServerState, message: readonly Term[]): Turn {
  const tag = message[0];
  if (tag === "timeout" && message[2] === IDLE) return idleTimeout(ctx, server, message[1]);
  const reason = stopReason(ctx, server, message);
  if (reason !== undefined) {
    hearStop(ctx, message);
    return endServer(ctx, disarmed(ctx, server), exiting(reason[0]));
  }
  if (tag === "system") return handleSystem(ctx, server, message);
  return runOther(ctx, disarmed(ctx, server), "handleInfo", message);
}

/** A timeout that another message has overtaken is nothing. */
function idleTimeout(ctx: Context, server: ServerState, timer: Term): Turn {
  return timer === server.idle?.timer
    ? runOther(ctx, { ...server, idle: undefined }, "handleInfo", "timeout")
    : server;
}

/** Messages that end every gen_server: its parent's exit, and the request of `stopServer`. */
function stopReason(
  ctx: Context,
  server: ServerState,
  message: readonly Term[],
): readonly [Term] | undefined {
  const tag = message[0];
  // A server without a parent is its own: a signal it sends to itself ends it.
  if (tag === "EXIT") return message[1] === (server.parent ?? ctx.self) ? [message[2]] : undefined;
  if (tag !== "system") return undefined;
  const request = message[2] as Term;
  return isTagged(request, "terminate") ? [request[1]] : undefined;
}

/** A system message: the server may be suspended and end before it goes on. */
function* handleSystem(ctx: Context, server: ServerState, message: Term): Blocking<ServerState> {
  const ends = (one: Term) => Array.isArray(one) && stopReason(ctx, server, one) !== undefined;
  const [next, end] = yield* serveSystem(ctx, disarmed(ctx, server), message, ends);
  const reason = end === undefined ? undefined : stopReason(ctx, server, end as readonly Term[]);
  if (reason !== undefined) {
    hearStop(ctx, end as readonly Term[]);
    return yield* endServer(ctx, next, exiting(reason[0]));
  }
  return server.idle === undefined ? next : armed(ctx, next, server.idle.us);
}

function disarmed(ctx: Context, server: ServerState): ServerState {
  return server.idle === undefined ? server : withoutTimer(ctx, server, server.idle.timer);
}

function withoutTimer(ctx: Context, server: ServerState, timer: Ref): ServerState {
  ctx.cancelTimer(timer);
  return { ...server, idle: undefined };
}

function armed(ctx: Context, server: ServerState, us: number): ServerState {
  return { ...server, idle: { timer: ctx.startTimer(us, ctx.self, IDLE), us } };
}

function runOther(
  ctx: Context,
  server: ServerState,
  role: "handleInfo" | "handleContinue",
  argument: Term,
): Turn {
  const callbacks = callbacksOf(ctx.code, server.module);
  let result: unknown;
  try {
    if (role === "handleInfo") {
      if (callbacks.handleInfo === undefined) return server;
      result = callbacks.handleInfo(ctx, argument, server.state);
    } else {
      if (callbacks.handleContinue === undefined) missing(server.module, "handle_continue");
      result = callbacks.handleContinue(ctx, argument, server.state);
    }
  } catch (raised) {
    return rescue(ctx, server, raised, undefined);
  }
  return follow(ctx, server, result, undefined);
}

/** A callback has raised. */
function rescue(ctx: Context, server: ServerState, raised: unknown, from: From | undefined): Turn {
  if (!(raised instanceof Raise)) throw raised;
  return raised.class === "throw" ? follow(ctx, server, raised.reason, from) : endServer(ctx, server, raised);
}

/** A message the server has no callback for ends it, as an undefined function would. */
function missing(module: string, callback: string): never {
  throw new Raise("error", ["undef", module, callback]);
}

function runBlocking(
  ctx: Context,
  server: ServerState,
  callback: Blocking<unknown>,
  from: From | undefined,
): Blocking<ServerState> {
  return sequel<unknown, ServerState>(
    () => callback,
    (result) => follow(ctx, server, result, from),
    (raised) => rescue(ctx, server, raised, from),
  );
}

/** Does what a callback's result says. */
function follow(ctx: Context, server: ServerState, result: unknown, from: From | undefined): Turn {
  if (Array.isArray(result)) {
    const kind = result[0];
    if (kind === "noreply" && (result.length === 2 || (result.length === 3 && isThen(result[2])))) {
      return proceed(ctx, server, result[1] as Term, result[2] as Then | undefined);
    }
    const isReply = result.length === 3 || (result.length === 4 && isThen(result[3]));
    if (kind === "reply" && from !== undefined && isReply) {
      replyTo(ctx, from, result[1] as Term);
      return proceed(ctx, server, result[2] as Term, result[3] as Then | undefined);
    }
    if (kind === "stop" && result.length === 3) {
      return endServer(ctx, withState(server, result[2] as Term), exiting(result[1] as Term));
    }
    if (kind === "stop" && result.length === 4 && from !== undefined) {
      const answer = [from, result[2] as Term] as const;
      return endServer(ctx, withState(server, result[3] as Term), exiting(result[1] as Term), answer);
    }
  }
  if (isBlocking(result)) return runBlocking(ctx, server, result, from);
  return endServer(ctx, server, exiting(["bad_return_value", result as Term]));
}

/** On to the next message, by way of what the callback asked for. */
export function proceed(ctx: Context, server: ServerState, state: Term, then: Then | undefined): Turn {
  const next = withState(server, state);
  if (then === undefined || then === "hibernate") return next;
  if ("continue" in then) return runOther(ctx, next, "handleContinue", then.continue);
  if (then.timeoutUs === Number.POSITIVE_INFINITY) return next;
  return armed(ctx, next, then.timeoutUs);
}

function withState(server: ServerState, state: Term): ServerState {
  if (state === server.state) return server;
  // Written out: a spread here is what a busy server would spend most of its time on.
  const { module, parent, idle } = server;
  return { module, parent, state, idle };
}
