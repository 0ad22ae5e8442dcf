/**
 * Elixir's Agent: state held by a process and updated by functions.
 *
 * Functions are given as module, function and arguments, so that a request is plain data; the state is passed before the
 * arguments. A function may be a generator, in which case the agent blocks with it.
 */

import {
  type Blocking,
  type Context,
  error,
  findFunction,
  isBlocking,
  type Mfa,
  type Module,
  type Term,
} from "../../kernel/index.ts";
import { isMfa } from "../supervisor/child-check.ts";
import { defineServer } from "./gen-server.ts";
import { asPair, CALL_TIMEOUT_US, call, cast, checkTimeout } from "./server-call.ts";
import type { ServerName } from "./server-name.ts";
import { noreply, reply, type StartResult, started, stop } from "./server-results.ts";
import { type StartOptions, start, startLink } from "./server-start.ts";

const AGENT = "agent";

function* applyTo(ctx: Context, mfa: Term, state: readonly Term[]): Blocking<Term> {
  const [module, fn, args] = isMfa(mfa) ? mfa : error(["badfun", mfa]);
  const change = findFunction(ctx.code, module, fn) ?? error(["undef", module, fn]);
  const result = change(ctx, ...(state as never[]), ...(args as never[]));
  return (isBlocking(result) ? yield* result : result) as Term;
}

export const agentModule: Module = {
  ...defineServer<Term>(AGENT, {
    *init(ctx: Context, initial: Mfa) {
      return started(yield* applyTo(ctx, initial, []));
    },
    *handleCall(ctx: Context, request: Term, _from, state) {
      const [verb, fn] = asPair(request);
      if (verb !== "get" && verb !== "update" && verb !== "get_and_update") error("function_clause");
      const result = yield* applyTo(ctx, fn, [state]);
      if (verb === "get") return reply(result, state);
      if (verb === "update") return reply("ok", result);
      if (!Array.isArray(result) || result.length !== 2) return stop(["bad_return_value", result], state);
      return reply(result[0] as Term, result[1] as Term);
    },
    *handleCast(ctx: Context, request: Term, state) {
      const [verb, fn] = asPair(request);
      if (verb !== "cast") error("function_clause");
      return noreply(yield* applyTo(ctx, fn, [state]));
    },
  }),
  functions: {
    start_link: ((ctx: Context, initial: Mfa, options?: StartOptions) =>
      startLink(ctx, AGENT, initial, options)) as never,
  },
};

function ask(ctx: Context, server: ServerName, request: Term, timeoutUs: number): Blocking<Term> {
  checkTimeout(timeoutUs);
  return call(ctx, server, request, timeoutUs);
}

export const agent = {
  /** `initial` returns the initial state. */
  startLink: (ctx: Context, initial: Mfa, options?: StartOptions): Blocking<StartResult> =>
    startLink(ctx, AGENT, initial, options),
  start: (ctx: Context, initial: Mfa, options?: StartOptions): Blocking<StartResult> =>
    start(ctx, AGENT, initial, options),
  /** Returns `fn(state)` and leaves the state unchanged. */
  get: (ctx: Context, server: ServerName, fn: Mfa, timeoutUs: number = CALL_TIMEOUT_US) =>
    ask(ctx, server, ["get", fn], timeoutUs),
  /** Replaces the state with `fn(state)`. */
  update: (ctx: Context, server: ServerName, fn: Mfa, timeoutUs: number = CALL_TIMEOUT_US) =>
    ask(ctx, server, ["update", fn], timeoutUs),
  /** `fn` returns `[value, newState]`. */
  getAndUpdate: (ctx: Context, server: ServerName, fn: Mfa, timeoutUs: number = CALL_TIMEOUT_US) =>
    ask(ctx, server, ["get_and_update", fn], timeoutUs),
  cast: (ctx: Context, server: ServerName, fn: Mfa): void => cast(ctx, server, ["cast", fn]),
} as const;
