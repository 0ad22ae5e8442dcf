/**
 * Starting a gen_server: `start`, `startLink`, `startMonitor` (proc_lib.erl: sync_start*, gen.erl: init_it).
 *
 * The start returns after `init`, so a started server is ready. If it takes longer than `timeoutUs`, the server is killed.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Pid,
  type Ref,
  receive,
  type Term,
} from "../../kernel/index.ts";
import {
  birthOf,
  isAck,
  type News,
  notBorn,
  optionsOf,
  Start,
  type StartOptions,
  takenBy,
  untilBorn,
  type What,
} from "./server-birth.ts";
import type { StartResult } from "./server-results.ts";
import { GEN_SERVER } from "./server-state.ts";

export type { StartOptions } from "./server-birth.ts";

const NO_OPTIONS: StartOptions = {};

/** gen_server:start_link. */
export function startLink(
  ctx: Context,
  module: string,
  args: Term,
  options: StartOptions = NO_OPTIONS,
): Blocking<StartResult> {
  return startLinkAs(ctx, GEN_SERVER, { module, args, options });
}

/** start_link of any behaviour whose module has an `init_it`. */
export function startLinkAs(ctx: Context, behaviour: string, what: What): Blocking<StartResult> {
  return new Start(ctx, behaviour, what, true) as unknown as Blocking<StartResult>;
}

/** gen_server:start: no link, no parent. */
export function start(
  ctx: Context,
  module: string,
  args: Term,
  options: StartOptions = NO_OPTIONS,
): Blocking<StartResult> {
  return startAs(ctx, GEN_SERVER, { module, args, options });
}

/** start of any behaviour. */
export function startAs(ctx: Context, behaviour: string, what: What): Blocking<StartResult> {
  return new Start(ctx, behaviour, what, false) as unknown as Blocking<StartResult>;
}

/** The result of start_monitor. */
export type Monitored = readonly ["ok", readonly [Pid, Ref]] | "ignore" | readonly ["error", Term];

/** gen_server:start_monitor: `["ok", [pid, ref]]` on success. */
export function startMonitor(
  ctx: Context,
  module: string,
  args: Term,
  options: StartOptions = NO_OPTIONS,
): Blocking<Monitored> {
  return startMonitorAs(ctx, GEN_SERVER, { module, args, options });
}

/** start_monitor of any behaviour. */
export function* startMonitorAs(ctx: Context, behaviour: string, what: What): Blocking<Monitored> {
  const taken = takenBy(ctx, what.options);
  if (taken !== undefined) return taken;
  const watched = ctx.spawnMonitor(birthOf(ctx, behaviour, what, ctx.self), optionsOf(what, false));
  const news = (yield untilBorn(watched[0], watched[1], what.options)) as News;
  if (!isAck(news)) return yield* notBorn(ctx, watched, news);
  const result = news[2] as Term;
  if (isTagged(result, "ok")) return ["ok", watched];
  yield* receive((message) => isTagged(message, "DOWN") && message[1] === watched[1]);
  return result as "ignore" | readonly ["error", Term];
}
