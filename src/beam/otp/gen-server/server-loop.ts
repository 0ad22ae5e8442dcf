/**
 * The gen_server loop: dispatches each message to a callback (gen_server.erl: decode_msg, handle_msg).
 *
 * Invariants
 * - A plain callback that returns `reply` or `noreply` allocates no generator.
 * - Any message cancels the idle timeout; the server never sees a stale timeout.
 * - A loop holds no per-process data, so snapshots and worlds share it.
 */

import type { Blocking, Code, Context, Pid, Term } from "../../kernel/index.ts";
import { type AnyCallbacks, callbacksOf } from "./gen-server.ts";
import { replyTo } from "./server-call.ts";
import { endServer, exiting } from "./server-end.ts";
import { armed, follow, missing, rescue, runOther, type Turn } from "./server-follow.ts";
import type { From } from "./server-results.ts";
import { GEN_SERVER, IDLE, isIdling, type Server, stateIn } from "./server-state.ts";
import { hearStop, isSystem, serveSystem, stopReason } from "./server-system.ts";

const loops = new Map<string, readonly [orphan: Server, child: Server]>();

/** The loop shared by all servers of a module. */
export function serverLoop(module: string, hasParent: boolean): Server {
  let both = loops.get(module);
  if (both === undefined) {
    both = [new ServerLoop(module, false), new ServerLoop(module, true)];
    loops.set(module, both);
  }
  return both[hasParent ? 1 : 0];
}

class ServerLoop implements Server {
  readonly name = GEN_SERVER;
  readonly module: string;
  readonly hasParent: boolean;
  /** The code from which `callbacks` was cached. */
  private code: Code | undefined = undefined;
  private callbacks: AnyCallbacks | undefined = undefined;

  constructor(module: string, hasParent: boolean) {
    this.module = module;
    this.hasParent = hasParent;
  }

  /** Calls and casts go straight to their callback, and nothing is allocated for them. */
  handle(ctx: Context, held: Term, message: Term): Turn {
    if (!Array.isArray(message)) return runOther(ctx, this, disarmed(ctx, held), "handleInfo", message);
    const isCall = message.length === 3 && message[0] === "$gen_call";
    if (!isCall && (message.length !== 2 || message[0] !== "$gen_cast"))
      return handleTuple(ctx, this, held, message);
    const state = disarmed(ctx, held);
    const callbacks = this.callbacksIn(ctx.code);
    const from = isCall ? (message[1] as From) : undefined;
    let result: unknown;
    try {
      if (isCall) {
        if (callbacks.handleCall === undefined) missing(this, "handle_call");
        result = callbacks.handleCall(ctx, message[2], from as From, state);
      } else {
        if (callbacks.handleCast === undefined) missing(this, "handle_cast");
        result = callbacks.handleCast(ctx, message[1], state);
      }
    } catch (raised) {
      return rescue(ctx, this, state, raised, from);
    }
    // Fast path for the two most common results; equivalent to `follow`.
    if (Array.isArray(result)) {
      if (result.length === 2 && result[0] === "noreply") return result[1];
      if (result.length === 3 && result[0] === "reply" && from !== undefined) {
        replyTo(ctx, from, result[1]);
        return result[2];
      }
    }
    return follow(ctx, this, state, result, from);
  }

  callbacksIn(code: Code): AnyCallbacks {
    if (code !== this.code) {
      this.callbacks = callbacksOf(code, this.module);
      this.code = code;
    }
    return this.callbacks as AnyCallbacks;
  }

  wholeState(held: Term, spawner: Pid | undefined): Term {
    const parent = this.hasParent ? spawner : undefined;
    return { module: this.module, parent, state: stateIn(held), idle: isIdling(held) ? held[2] : undefined };
  }
}

/** A tuple that is neither call nor cast. */
function handleTuple(ctx: Context, server: Server, held: Term, message: readonly Term[]): Turn {
  if (message[0] === "timeout" && message[2] === IDLE) {
    if (!isIdling(held) || held[2].timer !== message[1]) return held;
    const { message: due = "timeout" } = held[2];
    return runOther(ctx, server, held[1], "handleInfo", due);
  }
  const reason = stopReason(parentOf(ctx, server) ?? ctx.self, message);
  if (reason !== undefined) {
    hearStop(ctx, message);
    if (message[0] === "EXIT") server.callbacksIn(ctx.code).noteParentExit?.(ctx, message, stateIn(held));
    return endServer(ctx, server, disarmed(ctx, held), exiting(reason[0]));
  }
  if (isSystem(message)) return handleSystem(ctx, server, held, message);
  return runOther(ctx, server, disarmed(ctx, held), "handleInfo", message);
}

/** Handles a system message, which may suspend or stop the server. */
function* handleSystem(ctx: Context, server: Server, held: Term, message: Term): Blocking<Term> {
  // A timeout with a message of its own keeps running.
  const kept = isIdling(held) && held[2].message !== undefined ? held[2] : undefined;
  const before = {
    behaviour: GEN_SERVER,
    module: server.module,
    parent: parentOf(ctx, server),
    state: kept === undefined ? disarmed(ctx, held) : stateIn(held),
    stateView: server.callbacksIn(ctx.code).stateView,
  };
  const [{ state }, reason] = yield* serveSystem(ctx, before, message);
  if (reason !== undefined) return yield* endServer(ctx, server, state, exiting(reason[0]));
  if (kept !== undefined) return [IDLE, state, kept];
  return isIdling(held) ? armed(ctx, state, held[2].us) : state;
}

function parentOf(ctx: Context, server: Server): Pid | undefined {
  return server.hasParent ? ctx.parent() : undefined;
}

/** Cancels the idle timeout, if one is running, and returns the callback state. */
function disarmed(ctx: Context, held: Term): Term {
  if (!isIdling(held)) return held;
  ctx.cancelTimer(held[2].timer);
  return held[1];
}
