/**
 * The gen_statem loop: turns a message into an event and runs callbacks until no event is left.
 *
 * Invariants
 * - Plain callbacks allocate no generator, however many events one message causes.
 * - A stale timeout is never delivered.
 * - A thrown term counts as the callback's result. A crash leaves state and data as they were before the transition.
 */

import {
  type Blocking,
  type Context,
  isBlocking,
  isTagged,
  Raise,
  type Ref,
  type Term,
} from "../../kernel/index.ts";
import { asPair } from "../gen-server/server-call.ts";
import type { From } from "../gen-server/server-results.ts";
import { hearStop, serveSystem, stopReason } from "../gen-server/server-system.ts";
import { hasEnterCalls, hasStateFunctions, statemCallbacksOf } from "./gen-statem.ts";
import type { StatemEvent } from "./statem-results.ts";
import { GEN_STATEM, type StatemState } from "./statem-state.ts";
import { STATEM_TIMEOUT, takeFired } from "./statem-timeouts.ts";
import { type Ending, followResult } from "./statem-transition.ts";
import { beginTurn, settled, type Turn, takeEvent } from "./statem-turn.ts";

type Next = StatemState | Blocking<StatemState>;

/** Handles one message and all events that follow from it. */
export function handleStatemMessage(ctx: Context, server: StatemState, message: Term): Next {
  if (isTagged(message, "$gen_cast") && message.length === 2)
    return handleEvent(ctx, server, ["cast", message[1]]);
  if (Array.isArray(message) && message.length === 3) {
    switch (message[0] as Term) {
      case "$gen_call":
        return handleEvent(ctx, server, [["call", message[1] as From], message[2]]);
      case "timeout":
        if (message[2] === STATEM_TIMEOUT) return handleTimeout(ctx, server, message[1]);
        break;
      case "EXIT":
      case "system": {
        const reason = stopReason(server.parent ?? ctx.self, message);
        if (reason !== undefined) {
          hearStop(ctx, message);
          return endStatem(ctx, server, endingOf(server, reason[0]));
        }
        if (message[0] === "system") return handleSystem(ctx, server, message);
      }
    }
  }
  return handleEvent(ctx, server, ["info", message]);
}

function handleEvent(ctx: Context, server: StatemState, event: StatemEvent): Next {
  return runTurn(ctx, beginTurn(server, [event]));
}

function handleTimeout(ctx: Context, server: StatemState, timer: Ref): Next {
  const fired = takeFired(server.timeouts, timer);
  if (fired === undefined) return server;
  const [{ type, content }, timeouts] = fired;
  return handleEvent(ctx, { ...server, timeouts }, [type, content]);
}

/** System messages see and replace `[state, data]`, as in OTP. Timeouts keep running meanwhile. */
function* handleSystem(ctx: Context, server: StatemState, message: Term): Blocking<StatemState> {
  const { module, parent, state, data, postponed, timeouts } = server;
  const details = { postponed, timeouts };
  const asServer = { behaviour: GEN_STATEM, module, parent, state: [state, data], details };
  const [seen, reason] = yield* serveSystem(ctx, asServer, message);
  const [nextState, nextData] = asPair(seen.state);
  const next = { ...server, state: nextState, data: nextData };
  if (reason === undefined) return next;
  return yield* endStatem(ctx, next, endingOf(next, reason[0]));
}

function endingOf({ state, data }: StatemState, reason: Term): Ending {
  return { cause: new Raise("exit", reason), state, data };
}

/** Runs callbacks until no event is left. */
export function runTurn(ctx: Context, turn: Turn): Next {
  const stopped = runPlain(ctx, turn);
  if (stopped === undefined) return settled(turn);
  return isBlocking(stopped) ? runBlocking(ctx, turn, stopped) : endStatem(ctx, turn, stopped);
}

/** Runs callbacks until the turn is over, a callback blocks, or the machine stops. */
function runPlain(ctx: Context, turn: Turn): Blocking<unknown> | Ending | undefined {
  const withEnterCalls = hasEnterCalls(statemCallbacksOf(ctx.code, turn.module));
  while (turn.isEntering || takeEvent(turn)) {
    let result: unknown;
    try {
      result = invoke(ctx, turn);
    } catch (raised) {
      if (!(raised instanceof Raise)) throw raised;
      if (raised.class !== "throw") return crash(turn, raised);
      result = raised.reason;
    }
    if (isBlocking(result)) return result;
    const ending = followResult(ctx, turn, result, withEnterCalls);
    if (ending !== undefined) return ending;
  }
  return undefined;
}

function* runBlocking(ctx: Context, turn: Turn, first: Blocking<unknown>): Blocking<StatemState> {
  const withEnterCalls = hasEnterCalls(statemCallbacksOf(ctx.code, turn.module));
  let callback = first;
  for (;;) {
    let result: unknown;
    try {
      result = yield* callback;
    } catch (raised) {
      if (!(raised instanceof Raise)) throw raised;
      if (raised.class !== "throw") return yield* endStatem(ctx, turn, crash(turn, raised));
      result = raised.reason;
    }
    const stopped = followResult(ctx, turn, result, withEnterCalls) ?? runPlain(ctx, turn);
    if (stopped === undefined) return settled(turn);
    if (!isBlocking(stopped)) return yield* endStatem(ctx, turn, stopped);
    callback = stopped;
  }
}

function invoke(ctx: Context, turn: Turn): unknown {
  const callbacks = statemCallbacksOf(ctx.code, turn.module);
  const { nextState: state, nextData: data } = turn;
  const [type, content] = turn.isEntering ? (["enter", turn.state] as const) : turn.event;
  if (hasStateFunctions(callbacks)) {
    if (typeof state !== "string") throw new Raise("error", "badarg");
    const { states = {} } = callbacks;
    const handle = Object.hasOwn(states, state) ? states[state] : undefined;
    if (handle === undefined) throw new Raise("error", ["undef", turn.module, state]);
    return handle(ctx, type, content, data);
  }
  if (callbacks.handleEvent === undefined) throw new Raise("error", ["undef", turn.module, "handle_event"]);
  return callbacks.handleEvent(ctx, type, content, state, data);
}

function crash({ state, data }: Turn, cause: Raise): Ending {
  return { cause, state, data };
}

/**
 * Terminates a machine (gen_statem.erl: terminate). `terminate` receives the bare reason, and a crash in it replaces that
 * reason. Never returns.
 */
export function* endStatem(ctx: Context, machine: StatemState | Turn, ending: Ending): Blocking<never> {
  const { module, postponed } = machine;
  const unhandled = { queue: "queue" in machine ? [...machine.queue] : [], postponed };
  const { cause, state, data } = ending;
  let last = cause;
  try {
    const result = statemCallbacksOf(ctx.code, module).terminate?.(ctx, cause.reason, state, data, unhandled);
    if (isBlocking(result)) yield* result;
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    if (raised.class !== "throw") last = raised;
  }
  throw last;
}
