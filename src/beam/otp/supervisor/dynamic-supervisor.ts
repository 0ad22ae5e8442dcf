/**
 * Elixir's DynamicSupervisor: unordered children, started on demand and identified by pid.
 *
 * Differences from OTP's simple_one_for_one: each child has its own specification; a start that returns `ignore` stores
 * nothing and replies `ignore`; `maxChildren` caps the children, including restarting ones; the default intensity is 3
 * restarts in 5 s.
 */

import {
  type Blocking,
  type Context,
  error,
  isTagged,
  type Module,
  Pid,
  type Term,
} from "../../kernel/index.ts";
import { binaryText, listItems } from "../boxed-terms.ts";
import { defineAdaptable } from "../gen-server/adaptable.ts";
import { asPair, call } from "../gen-server/server-call.ts";
import type { ServerName } from "../gen-server/server-name.ts";
import {
  type CallResult,
  type From,
  noreply,
  reply,
  type StartResult,
  started,
  stopInit,
} from "../gen-server/server-results.ts";
import { type StartOptions, startLink } from "../gen-server/server-start.ts";
import { type Checked, checkChildSpec, isFields, isMfa, refused } from "./child-check.ts";
import type { Child, ChildSpec } from "./child-spec.ts";
import { startChild } from "./child-start.ts";
import { NO_CHILDREN } from "./child-table.ts";
import { isRunning, running } from "./children.ts";
import { EMPTY_TABLE, tableDelete, tableGet, tablePut, tableValues } from "./pid-table.ts";
import { leaveWaits } from "./restart-delay-wait.ts";
import { NO_RESTARTS } from "./restart-window.ts";
import { stopDynamic } from "./simple-one-for-one.ts";
import type { ChildCounts, ChildListing } from "./supervisor-client.ts";
import { handleCast, handleInfo, terminate } from "./supervisor-reactions.ts";
import { shownPid } from "./supervisor-requests.ts";
import type { SupervisorState } from "./supervisor-state.ts";

const DYNAMIC_SUPERVISOR = "dynamic_supervisor";

export type DynamicOptions = StartOptions & {
  /** Restarts allowed within `maxSeconds`. Default: 3. */
  readonly maxRestarts?: number;
  /** Default: 5. */
  readonly maxSeconds?: number;
  /** Default: unlimited. */
  readonly maxChildren?: number;
  /** Put before the start arguments of every child. */
  readonly extraArguments?: readonly Term[];
  /** DynamicSupervisor supports no other strategy. */
  readonly strategy?: "one_for_one";
};

/** The argument of `init`. It is hashed, so `extraArguments` and `strategy` are absent unless they were given. */
type Settings = Pick<DynamicOptions, "extraArguments" | "strategy"> & {
  readonly maxRestarts: number;
  readonly maxSeconds: number;
  readonly maxChildren: number | undefined;
  /** The callback module that observers see. */
  readonly module?: string;
  readonly origin?: Term;
};

type Answer = CallResult<SupervisorState>;

function startDynamicSupervisor(ctx: Context, options: DynamicOptions = {}): Blocking<StartResult> {
  return startKind(ctx, DYNAMIC_SUPERVISOR, options);
}

/** Starts a supervisor of dynamic children under the callback module `kind`. */
export function startKind(ctx: Context, kind: string, options: DynamicOptions): Blocking<StartResult> {
  const { maxRestarts = 3, maxSeconds = 5, maxChildren, extraArguments, strategy, ...start } = options;
  const settings: Settings = {
    maxRestarts,
    maxSeconds,
    maxChildren,
    ...(extraArguments === undefined ? {} : { extraArguments }),
    ...(strategy === undefined ? {} : { strategy }),
  };
  return startLink(ctx, kind, settings, start);
}

export const dynamicCallbacks = {
  init(ctx: Context, settings: Settings) {
    ctx.trapExit(true);
    const { maxRestarts: intensity, maxSeconds: period, maxChildren, extraArguments = [] } = settings;
    const wrong = invalidSetting(settings);
    if (wrong !== undefined) return stopInit(["supervisor_data", wrong]);
    const state: SupervisorState = {
      module: settings.module ?? DYNAMIC_SUPERVISOR,
      flags: { strategy: "one_for_one", intensity, period, autoShutdown: "never" },
      children: NO_CHILDREN,
      dynamic: EMPTY_TABLE,
      window: NO_RESTARTS,
      childrenMax: maxChildren ?? Number.POSITIVE_INFINITY,
      ...(extraArguments.length === 0 ? {} : { extraArguments }),
      ...(settings.origin === undefined ? {} : { origin: settings.origin }),
    };
    return started(state);
  },
  handleCall,
  /** Unlike OTP's supervisors, Elixir's takes no notice of casts that are not its own. */
  handleCast: (ctx: Context, request: Term, state: SupervisorState) =>
    isTagged(request, "try_again_restart") ? handleCast(ctx, request, state) : noreply(state),
  handleInfo,
  terminate,
};

export const dynamicSupervisorModule: Module = {
  ...defineAdaptable<SupervisorState>(DYNAMIC_SUPERVISOR, dynamicCallbacks),
  functions: { start_link: startDynamicSupervisor as never },
};

function handleCall(
  ctx: Context,
  request: Term,
  _from: From,
  state: SupervisorState,
): Answer | Blocking<Answer> {
  if (request === "which_children") {
    const rows = tableValues(state.dynamic).map((child) => [
      undefined,
      shownPid(child),
      child.type,
      child.modules,
    ]);
    return reply(rows, state);
  }
  if (request === "count_children") return reply(countDynamic(state), state);
  const [verb, subject] = asPair(request);
  if (verb === "start_child" && isFields(subject) && isMfa(subject["start"]))
    return startOne(ctx, state, withExtraArguments(subject as Child, state));
  return verb === "terminate_child" ? stopOne(ctx, state, subject) : error("function_clause");
}

/** The child keeps the arguments, so its restarts get them too. */
function withExtraArguments(child: Child, { extraArguments }: SupervisorState): Child {
  if (extraArguments === undefined) return child;
  const [module, fn, args] = child.start;
  return { ...child, start: [module, fn, [...extraArguments, ...args]] };
}

function* startOne(ctx: Context, state: SupervisorState, child: Child): Blocking<Answer> {
  if (state.dynamic.size >= (state.childrenMax ?? 0)) return reply(["error", "max_children"], state);
  const outcome = yield* startChild(ctx, child, "elixir");
  if (outcome[0] === "error") return reply(outcome as Term, state);
  const [, pid] = outcome;
  if (pid === undefined) return reply("ignore", state);
  return reply(outcome as Term, { ...state, dynamic: tablePut(state.dynamic, pid, running(child, pid)) });
}

function* stopOne(ctx: Context, state: SupervisorState, pid: Term): Blocking<Answer> {
  const child = pid instanceof Pid ? tableGet(state.dynamic, pid) : undefined;
  if (child === undefined) return reply(["error", "not_found"], state);
  yield* stopDynamic(ctx, tablePut(EMPTY_TABLE, pid as Pid, child));
  const rest = leaveWaits(ctx, state, [pid]);
  return reply("ok", { ...rest, dynamic: tableDelete(rest.dynamic, pid as Pid) });
}

function countDynamic(state: SupervisorState): ChildCounts {
  const children = tableValues(state.dynamic);
  const supervisors = children.filter((child) => child.type === "supervisor").length;
  return {
    specs: children.length,
    active: children.filter(isRunning).length,
    supervisors,
    workers: children.length - supervisors,
  };
}

function ask<T>(ctx: Context, sup: ServerName, request: Term): Blocking<T> {
  return call(ctx, sup, request, Number.POSITIVE_INFINITY) as Blocking<T>;
}

/** The first invalid setting, with Elixir's error reason. */
function invalidSetting(settings: Settings): Term {
  const { maxRestarts, maxSeconds, maxChildren, extraArguments = [], strategy = "one_for_one" } = settings;
  if (strategy !== "one_for_one") return ["invalid_strategy", strategy];
  if (!isCount(maxRestarts, 0)) return ["invalid_intensity", maxRestarts];
  if (!isCount(maxSeconds, 1)) return ["invalid_period", maxSeconds];
  const isAnyNumber = maxChildren === undefined || maxChildren === Number.POSITIVE_INFINITY;
  if (!isAnyNumber && !isCount(maxChildren, 0)) return ["invalid_max_children", maxChildren];
  return Array.isArray(extraArguments) ? undefined : ["invalid_extra_arguments", extraArguments];
}

function isCount(value: Term, least: number): boolean {
  return typeof value === "number" && Number.isInteger(value) && value >= least;
}

const TYPES: readonly Term[] = [undefined, "worker", "supervisor"];

/** Validates a specification as Elixir does: unlike OTP, it ignores `significant` and rejects a shutdown of 0. */
function checkDynamicSpec(spec: Term): Checked<Child> {
  if (Array.isArray(spec) && spec.length === 6) return withoutZeroShutdown(checkChildSpec(spec, undefined));
  if (!isFields(spec) || listItems(spec) !== undefined || binaryText(spec) !== undefined)
    return error(["argument_error", ["invalid_child_spec", spec]]);
  const { id, start, type } = spec;
  if (id === undefined || !Array.isArray(start) || start.length !== 3)
    return refused(["invalid_child_spec", spec]);
  // Elixir derives the default shutdown from the type, and fails on an unknown one.
  if (!TYPES.includes(type)) error(["case_clause", type]);
  return withoutZeroShutdown(checkChildSpec({ ...spec, significant: false }, undefined));
}

function withoutZeroShutdown(checked: Checked<Child>): Checked<Child> {
  return checked.ok && checked.value.shutdown === 0 ? refused(["invalid_shutdown", 0]) : checked;
}

/** Starts a child whose specification the caller has checked. */
export function* startChecked(ctx: Context, sup: ServerName, checked: Checked<Child>): Blocking<StartResult> {
  return checked.ok
    ? yield* ask<StartResult>(ctx, sup, ["start_child", checked.value])
    : ["error", checked.error];
}

export const dynamicSupervisor = {
  startLink: startDynamicSupervisor,
  /** The specification is validated in the calling process. `"ignore"` and `["error", "max_children"]` are return values. */
  startChild: (ctx: Context, sup: ServerName, spec: ChildSpec): Blocking<StartResult> =>
    startChecked(ctx, sup, checkDynamicSpec(spec)),
  /** By pid: `"ok"` or `["error", "not_found"]`. */
  terminateChild: (ctx: Context, sup: ServerName, pid: Pid) =>
    ask<"ok" | readonly ["error", Term]>(ctx, sup, [
      "terminate_child",
      pid instanceof Pid ? pid : error("function_clause"),
    ]),
  whichChildren: (ctx: Context, sup: ServerName) => ask<readonly ChildListing[]>(ctx, sup, "which_children"),
  countChildren: (ctx: Context, sup: ServerName) => ask<ChildCounts>(ctx, sup, "count_children"),
} as const;
