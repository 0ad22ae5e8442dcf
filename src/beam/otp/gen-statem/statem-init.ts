/**
 * The entry function of a gen_statem process (gen_statem.erl: init_it, enter). The start is acknowledged before the first
 * state enter call, so a machine that crashes there still counts as started.
 */

import {
  type Blocking,
  type Context,
  enterLoop,
  type FunctionResult,
  isBlocking,
  type Pid,
  Raise,
  type Term,
} from "../../kernel/index.ts";
import { ack, type Birth, fail, IGNORED, runInit } from "../gen-server/server-init.ts";
import type { OwnName } from "../gen-server/server-name.ts";
import { hasEnterCalls, statemCallbacksOf } from "./gen-statem.ts";
import { endStatem, runTurn } from "./statem-loop.ts";
import { GEN_STATEM, type StatemState } from "./statem-state.ts";
import { followActions } from "./statem-transition.ts";
import { beginTurn } from "./statem-turn.ts";

function initOf(ctx: Context, module: string, args: Term): unknown {
  return statemCallbacksOf(ctx.code, module).init(ctx, args);
}

/** First function of a state machine's process: registers, runs `init`, tells the starter, and enters the loop. */
// biome-ignore lint/complexity/useMaxParams: these are the arguments of a spawned function
export function* initStatem(
  ctx: Context,
  starter: Pid,
  parent: Pid | undefined,
  module: string,
  args: Term,
  name: OwnName | undefined,
): Blocking<FunctionResult> {
  // Unlike with a gen_server, a failed start returns the bare reason of an error.
  const birth: Birth = {
    starter,
    name,
    module,
    args,
    init: initOf,
    reasonOf: ({ reason }) => reason,
  };
  const running = runInit(ctx, birth);
  const result = isBlocking(running) ? yield* running : running;
  if (result === IGNORED) return undefined;
  const [kind, state, data, actions] = Array.isArray(result) ? (result as readonly Term[]) : [];
  const length = Array.isArray(result) ? result.length : 0;
  if (kind !== "ok" || (length !== 3 && length !== 4)) {
    const reason = kind === "stop" && length === 2 ? state : ["bad_return_from_init", result as Term];
    fail(ctx, birth, ["error", reason]);
    throw new Raise("exit", reason);
  }
  ack(ctx, birth, ["ok", ctx.self]);
  return yield* enterStatem(ctx, { module, parent, state, data }, actions);
}

/** Makes the calling process a state machine without calling `init` (gen_statem:enter_loop). */
export function* enterStatem(
  ctx: Context,
  { module, parent, state, data }: Omit<StatemState, "postponed" | "timeouts">,
  actions: Term,
): Blocking<FunctionResult> {
  const callbacks = statemCallbacksOf(ctx.code, module);
  const turn = beginTurn({ module, parent, state, data, postponed: [], timeouts: [] }, []);
  const list =
    actions === undefined ? [] : ((Array.isArray(actions) ? actions : [actions]) as readonly Term[]);
  const ending = followActions(ctx, turn, [...list, ["postpone", false]], hasEnterCalls(callbacks));
  if (ending !== undefined) return yield* endStatem(ctx, turn, ending);
  const next = runTurn(ctx, turn);
  return enterLoop(GEN_STATEM, isBlocking(next) ? yield* next : next);
}
