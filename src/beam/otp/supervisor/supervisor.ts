/**
 * The supervisor behaviour: a gen_server that starts, watches, restarts and stops children (supervisor.erl).
 *
 * Rules
 * - Children start left to right and stop right to left. `init` returns when all have started; if one fails, those before it
 *   are stopped.
 * - It handles one message at a time, and reacts only to exits of its parent and its children.
 * - It exits with `shutdown` when the restart intensity is exceeded, whatever its children's exit reasons.
 */

import {
  type Blocking,
  type Context,
  isBlocking,
  isTagged,
  type Module,
  type Term,
} from "../../kernel/index.ts";
import { defineAdaptable } from "../gen-server/adaptable.ts";
import { callbacksOf } from "../gen-server/gen-server.ts";
import { nameText } from "../gen-server/server-name.ts";
import { type InitResult, type StartResult, started, stopInit } from "../gen-server/server-results.ts";
import { type StartOptions, startLink } from "../gen-server/server-start.ts";
import { type Checked, checkChildSpecs, refused } from "./child-check.ts";
import type { Child, ChildSpec } from "./child-spec.ts";
import { startChild } from "./child-start.ts";
import { stopChildren } from "./child-stop.ts";
import { toTable } from "./child-table.ts";
import { EMPTY_TABLE } from "./pid-table.ts";
import { NO_RESTARTS } from "./restart-window.ts";
import { checkFlags, type Flags, type SupFlags } from "./supervisor-flags.ts";
import { handleCast, handleInfo, terminate } from "./supervisor-reactions.ts";
import { answerRequest } from "./supervisor-requests.ts";
import type { SupervisorState } from "./supervisor-state.ts";

/** Name of the behaviour's module and of its servers' callback module. */
const SUPERVISOR = "supervisor";

export type SupervisorInit =
  readonly ["ok", readonly [flags: SupFlags, children: readonly ChildSpec[]]] | "ignore";

/** A module whose processes are supervisors; start it with `["supervisor", "start_link", [name, args, {name?}]]`. */
export function defineSupervisor(name: string, init: (ctx: Context, args: never) => SupervisorInit): Module {
  return { name, callbacks: { init } };
}

/** supervisor:start_link. */
export function startSupervisor(
  ctx: Context,
  module: string,
  args: Term,
  options: StartOptions = {},
): Blocking<StartResult> {
  const label = options.label ?? nameText(options.name) ?? module;
  return startLink(ctx, SUPERVISOR, [module, args], { ...options, label });
}

export const supervisorModule: Module = {
  ...defineAdaptable<SupervisorState>(SUPERVISOR, {
    init,
    handleCall: answerRequest,
    handleCast,
    handleInfo,
    terminate,
  }),
  functions: { start_link: startSupervisor as never },
};

function* init(
  ctx: Context,
  [module, args, origin]: readonly [string, Term, Term?],
): Blocking<InitResult<SupervisorState>> {
  ctx.trapExit(true);
  const plan = yield* planOf(ctx, module, args);
  if (plan === "ignore") return "ignore";
  if (!plan.ok) return stopInit(plan.error);
  const { flags, children } = plan.value;
  const isSimple = flags.strategy === "simple_one_for_one";
  const failure = isSimple ? undefined : yield* startAll(ctx, children);
  if (failure !== undefined) return stopInit(["shutdown", failure]);
  const state = { module, flags, children: toTable(children), dynamic: EMPTY_TABLE, window: NO_RESTARTS };
  return started(origin === undefined ? state : { ...state, origin });
}

/** Runs the module's `init` and validates the flags and child specifications that it returns. */
function* planOf(
  ctx: Context,
  module: string,
  args: Term,
): Blocking<Checked<{ readonly flags: Flags; readonly children: Child[] }> | "ignore"> {
  const callbacks = callbacksOf(ctx.code, module);
  const said = (callbacks.initSupervisor ?? callbacks.init)(ctx, args);
  const answer = (isBlocking(said) ? yield* said : said) as Term;
  if (answer === "ignore") return "ignore";
  if (!isTagged(answer, "ok") || !Array.isArray(answer[1]) || answer[1].length !== 2) {
    return refused(["bad_return", [module, "init", answer]]);
  }
  const [given, specs] = answer[1] as unknown as readonly [Term, Term];
  const flags = checkFlags(given);
  if (!flags.ok) return refused(["supervisor_data", flags.error]);
  const isSimple = flags.value.strategy === "simple_one_for_one";
  if (isSimple && (!Array.isArray(specs) || specs.length !== 1)) return refused(["bad_start_spec", specs]);
  const children = checkChildSpecs(specs, flags.value.autoShutdown);
  if (!children.ok) return refused(["start_spec", children.error]);
  return { ok: true, value: { flags: flags.value, children: children.value } };
}

/**
 * Starts all children in order. On a failure, stops those already started and returns the reason. The records are not shared
 * yet, so pids are written in place, which avoids copying up to a hundred thousand of them.
 */
function* startAll(ctx: Context, children: Child[]): Blocking<Term> {
  let count = 0;
  for (let i = 0; i < children.length; i++) {
    const child = children[i] as Child;
    const outcome = yield* startChild(ctx, child);
    if (outcome[0] === "error") {
      yield* stopChildren(ctx, [...children.slice(0, count), ...children.slice(i)]);
      return ["failed_to_start_child", child.id, outcome[1]];
    }
    const isForgotten = outcome[1] === undefined && child.restart === "temporary";
    (child as { pid: Child["pid"] }).pid = outcome[1];
    if (!isForgotten) children[count++] = child;
  }
  children.length = count;
  return undefined;
}
