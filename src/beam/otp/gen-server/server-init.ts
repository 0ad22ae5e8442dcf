/**
 * The entry function of a gen_server process (gen.erl and gen_server.erl: init_it): register the name, run `init`,
 * acknowledge the start, enter the loop. On failure the name is released before the caller is told, so it can be reused at
 * once.
 */

import {
  andThen,
  type Blocking,
  type Context,
  enterLoop,
  exitReasonOf,
  type FunctionResult,
  isBlocking,
  isTagged,
  type Pid,
  Raise,
  type Term,
} from "../../kernel/index.ts";
import { callbacksOf } from "./gen-server.ts";
import { proceed } from "./server-follow.ts";
import { serverLoop } from "./server-loop.ts";
import { giveUpName, holderOf, type OwnName, takeName } from "./server-name.ts";
import { DECLINED, isThen, type StartResult, type Then } from "./server-results.ts";
import type { Server } from "./server-state.ts";

/** The parameters for initialising a behaviour's process. */
export interface Birth {
  readonly starter: Pid;
  readonly name: OwnName | undefined;
  readonly module: string;
  readonly args: Term;
  /** Runs the module's `init`. */
  readonly init: (ctx: Context, module: string, args: Term) => unknown;
  /** Maps a crash in `init` to the reason that the starter receives. */
  readonly reasonOf: (raised: Raise) => Term;
}

/** Returned in place of an `init` result: the starter has been answered, and the process exits normally. */
export const IGNORED = Symbol("ignored");

/** Sends the result of the start to the starter. */
export function ack(ctx: Context, { starter }: Birth, result: StartResult): void {
  ctx.send(starter, ["ack", ctx.self, result]);
}

/** Acknowledges a failed start, releasing the name first. */
export function fail(ctx: Context, birth: Birth, result: StartResult): void {
  if (birth.name !== undefined) giveUpName(ctx, birth.name);
  ack(ctx, birth, result);
}

/** Registers the name and runs `init`. Returns what it returned or threw, or `IGNORED`; a generator only if `init` blocks. */
export function runInit(ctx: Context, birth: Birth): unknown {
  const { name, module, args, init } = birth;
  if (name !== undefined) {
    const holder = holderOf(ctx, name);
    // `undefined` cannot be registered, and OTP reports every failure to register as `already_started`.
    if (holder !== undefined || name === "undefined") {
      ack(ctx, birth, ["error", ["already_started", holder]]);
      return IGNORED;
    }
    takeName(ctx, name);
  }
  let result: unknown;
  try {
    result = init(ctx, module, args);
  } catch (raised) {
    result = thrown(ctx, birth, raised);
  }
  return isBlocking(result) ? waitForInit(ctx, birth, result) : born(ctx, birth, result);
}

function waitForInit(ctx: Context, birth: Birth, init: Blocking<unknown>): Blocking<unknown> {
  return andThen(
    () => init,
    (result) => born(ctx, birth, result),
    (raised) => born(ctx, birth, thrown(ctx, birth, raised)),
  );
}

/** A thrown term counts as the result of `init`. Other exceptions are reported to the starter and rethrown. */
function thrown(ctx: Context, birth: Birth, raised: unknown): Term {
  if (!(raised instanceof Raise)) throw raised;
  if (raised.class === "throw") return raised.reason;
  fail(ctx, birth, ["error", birth.reasonOf(raised)]);
  throw raised;
}

function born(ctx: Context, birth: Birth, result: unknown): unknown {
  if (result !== "ignore") return result;
  fail(ctx, birth, "ignore");
  return IGNORED;
}

function initOf(ctx: Context, module: string, args: Term): unknown {
  return callbacksOf(ctx.code, module).init(ctx, args);
}

/** First function of a server process: registers, runs `init`, tells the starter, and enters the loop. */
// biome-ignore lint/complexity/useMaxParams: these are the arguments of a spawned function
export function initServer(
  ctx: Context,
  starter: Pid,
  parent: Pid | undefined,
  module: string,
  args: Term,
  name: OwnName | undefined,
): FunctionResult | Blocking<FunctionResult> {
  const birth: Birth = { starter, name, module, args, init: initOf, reasonOf: exitReasonOf };
  const result = runInit(ctx, birth);
  return isBlocking(result) ? enterWhenBorn(ctx, parent, birth, result) : enter(ctx, parent, birth, result);
}

function enterWhenBorn(
  ctx: Context,
  parent: Pid | undefined,
  birth: Birth,
  init: Blocking<unknown>,
): Blocking<FunctionResult> {
  return andThen<unknown, FunctionResult>(
    () => init,
    (result) => enter(ctx, parent, birth, result),
  );
}

/** Enters the loop if `init` succeeded. */
function enter(
  ctx: Context,
  parent: Pid | undefined,
  birth: Birth,
  result: unknown,
): FunctionResult | Blocking<FunctionResult> {
  if (result === IGNORED) return undefined;
  if (Array.isArray(result) && result[0] === "ok") {
    const { length } = result;
    if (length === 2 || (length === 3 && isThen(result[2]))) {
      ack(ctx, birth, ["ok", ctx.self]);
      const state = result[1] as Term;
      const server = serverLoop(birth.module, parent !== undefined);
      const next = proceed(ctx, server, state, result[2] as Then | undefined);
      return isBlocking(next) ? enterAfter(server, next) : enterLoop(server, next);
    }
  }
  if (isTagged(result as Term, DECLINED)) {
    fail(ctx, birth, ["error", (result as readonly Term[])[1]]);
    return undefined;
  }
  const isStop = Array.isArray(result) && result[0] === "stop" && result.length === 2;
  const reason = isStop ? (result[1] as Term) : ["bad_return_value", result as Term];
  fail(ctx, birth, ["error", reason]);
  throw new Raise("exit", reason);
}

function* enterAfter(server: Server, first: Blocking<Term>): Blocking<FunctionResult> {
  return enterLoop(server, yield* first);
}
