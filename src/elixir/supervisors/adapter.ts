/** Makes the engine's supervisors and registries take messages, crash and report as Elixir's do. */

import {
  andThen,
  type Blocking,
  type Context,
  exit,
  isTagged,
  type Module,
  Pid,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type Adapter,
  type AnyCallbacks,
  type Child,
  type ChildCounts,
  isOrderly,
  noreply,
  OTP_ADAPTER,
  reply,
  type SupervisorState,
  unpackSupervisor,
} from "#beam/otp/index.ts";
import { callFunction, noteLastMessage } from "../runtime/behaviours.ts";
import { dictionaryOf, storedAt } from "../runtime/dictionary.ts";
import { callElixir } from "../runtime/execution.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { stringOf } from "../terms/binaries.ts";
import { adoptNotice, adoptReason } from "../terms/foreign.ts";
import { isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { same } from "../terms/order.ts";
import { checkChildSpecs, showChild, showModules, showStart } from "./child-specs.ts";
import { showState, viewSupervisor } from "./shown-state.ts";

type Callbacks = Omit<AnyCallbacks, "init">;

/** Ends the server with an error in a function of `module`. Its crash report will quote `message`. */
function crash(
  ctx: Context,
  message: Term,
  reason: Term,
  [module, name, args]: readonly [string, string, Tuple],
): never {
  const stack = listOf([[module, name, reason === "function_clause" ? listOf(args) : args.length, EMPTY]]);
  noteLastMessage(ctx, message, stack);
  return exit([reason, stack]);
}

const isExit = (message: Term): boolean => isTagged(message, "EXIT") && message.length === 3;

/** The engine's own: a delayed restart, or the deadline of a shutdown that has ended. */
const isOwnTimer = (message: Term, { waits }: SupervisorState): boolean =>
  isTagged(message, "timeout") && (waits !== undefined || isTagged(message[2], "$shutdown"));

/** OTP 29 forgets a child of `simple_one_for_one` that returns `:ignore` on a restart. The engine follows OTP 25, and keeps it. */
function forgetIgnored(handle: () => unknown): unknown {
  return andThen<unknown, unknown>(handle, (result) => {
    const state = (result as Tuple).at(-1) as SupervisorState;
    if (state.remains?.ignored === undefined) return result;
    return (result as Tuple).with(-1, { ...state, remains: { ...state.remains, ignored: undefined } });
  });
}

function adaptSupervisor(kind: string, own: AnyCallbacks): Callbacks {
  const module = kind === "supervisor" ? kind : "Elixir.DynamicSupervisor";
  return {
    handleCall(ctx, request, from, state: SupervisorState) {
      const crashIn = (name: string, reason: Term, args: Tuple): never =>
        crash(ctx, ["$gen_call", from, request], reason, [module, name, [...args, showState(ctx, state)]]);
      const call = {
        ...{ ctx, kind, state },
        ask: (converted: Term) => own.handleCall?.(ctx, converted, from, state) as Term,
        fail: (reason: Term) => crashIn("handle_call", reason, [request, from]),
        failIn: (name: string, argument: Term) => crashIn(name, "function_clause", [argument]),
      };
      return answerCall(call, request);
    },
    handleCast(ctx, request, state: SupervisorState) {
      if (kind !== "supervisor" || isTagged(request, "try_again_restart"))
        return forgetIgnored(() => own.handleCast?.(ctx, request, state));
      return crash(ctx, ["$gen_cast", request], "function_clause", [
        module,
        "handle_cast",
        [request, showState(ctx, state)],
      ]);
    },
    handleInfo(ctx, message, state: SupervisorState) {
      if (isExit(message) || isOwnTimer(message, state))
        return forgetIgnored(() => own.handleInfo?.(ctx, message, state));
      return andThen(
        () => callFunction(ctx, "elixir_supervisor", "report_unexpected", [module, message]),
        () => noreply(state),
      );
    },
    terminate: (ctx, reason, state: SupervisorState) =>
      andThen(
        () => own.terminate?.(ctx, reason, state),
        () =>
          isOrderly(reason) ||
          callFunction(ctx, "elixir_server", "report_end", [
            module,
            adoptReason(reason),
            showState(ctx, state),
          ]),
      ),
    stateView: (ctx, _from, state: SupervisorState) => viewSupervisor(ctx, state),
  };
}

const PARTITION = "Elixir.Registry.Partition";

/** Its table and its locks. The origin is a reference that stands for the table. */
const showPartition = (state: Term): Term => [(state as { readonly origin?: Term }).origin ?? null, {}];

function adaptPartition(own: AnyCallbacks): Callbacks {
  return {
    handleCall(ctx, request, from, state) {
      if (request === "sync") return reply("ok", state);
      return crash(ctx, ["$gen_call", from, request], "function_clause", [
        PARTITION,
        "handle_call",
        [request, from, showPartition(state)],
      ]);
    },
    handleCast: (ctx, request, state) =>
      andThen(
        () =>
          callFunction(ctx, "elixir_server", "missing_clause", [stringOf("cast"), stringOf("handle_cast/2")]),
        (error) =>
          crash(ctx, ["$gen_cast", request], error as Term, [PARTITION, "handle_cast", [request, state]]),
      ),
    handleInfo(ctx, message, state) {
      if (isExit(message)) return own.handleInfo?.(ctx, message, state);
      return crash(ctx, message, "function_clause", [
        PARTITION,
        "handle_info",
        [message, showPartition(state)],
      ]);
    },
    terminate: (ctx, reason, state) =>
      isOrderly(reason) ||
      callFunction(ctx, "elixir_registry_partition", "report_end", [
        adoptReason(reason),
        showPartition(state),
      ]),
    stateView: (_ctx, _from, state) => ({
      shown: showPartition(state),
      restore: (changed) =>
        same(changed, showPartition(state)) ? state : raiseUnsupported("a change of a Registry's state"),
    }),
  };
}

const adapter: Adapter = {
  adapt: (kind, own) => ({
    ...(kind === "registry_partition" ? adaptPartition(own) : adaptSupervisor(kind, own)),
    noteParentExit: (ctx, message) => noteLastMessage(ctx, adoptNotice(message)),
  }),
};

export const ADAPTER_MODULE: Module = {
  name: OTP_ADAPTER,
  callbacks: adapter,
  functions: {
    apply: (ctx: Context, state: Term, fun: Term) => callElixir(ctx, fun, [state]),
    start: (ctx: Context, module: Term, name: Term, ...args: Term[]) =>
      callFunction(ctx, "Elixir.Kernel", "apply", [module, name, listOf(args)]),
  },
};

// The calls that OTP's `:supervisor` and Elixir's `DynamicSupervisor` answer. Each takes only its own, and the engine does the work.

type Result = Term | Blocking<Term>;

/** A call that is being handled. */
interface Call {
  readonly ctx: Context;
  /** The engine's module of the supervisor. */
  readonly kind: string;
  readonly state: SupervisorState;
  /** Gives a request to the engine's supervisor. */
  readonly ask: (request: Term) => Result;
  /** Crashes the supervisor in `handle_call/3`. */
  readonly fail: (reason: Term) => never;
  /** Crashes it in another function, which has no clause for this argument and the state. */
  readonly failIn: (name: string, argument: Term) => never;
}

function askAnd({ ask }: Call, request: Term, convert: (answer: Term) => Term): Result {
  return andThen<Term, Term>(
    () => ask(request),
    (result) => (result as Tuple).with(1, convert((result as Tuple)[1])),
  );
}

/** The engine's `undefined` would be read as `nil`. */
const withUndefined = (answer: Term): Term =>
  isTagged(answer, "ok") && answer[1] === undefined ? ["ok", "undefined"] : answer;

const isByPid = ({ flags, childrenMax }: SupervisorState): boolean =>
  childrenMax !== undefined || flags.strategy === "simple_one_for_one";

function showRow(state: SupervisorState, child: Child): Term {
  const pid = child.restarting ? "restarting" : (child.pid ?? "undefined");
  return [isByPid(state) ? "undefined" : child.id, pid, child.type, showModules(child)];
}

function listChildren(state: SupervisorState): readonly Child[] {
  const { specs, dynamic } = unpackSupervisor(state);
  return isByPid(state) ? dynamic : specs.toReversed();
}

function showCounts(counts: Term): Term {
  const keys = ["specs", "active", "supervisors", "workers"] as const;
  return listOf(keys.map((key) => [key, (counts as ChildCounts)[key]]));
}

function answerCall(call: Call, request: Term): Result {
  const { state } = call;
  if (request === "which_children")
    return reply(listOf(listChildren(state).map((child) => showRow(state, child))), state);
  if (request === "count_children") return askAnd(call, request, showCounts);
  if (!isTuple(request)) return call.fail("function_clause");
  return state.childrenMax === undefined ? answerAsSupervisor(call, request) : answerAsDynamic(call, request);
}

function answerAsSupervisor(call: Call, request: Tuple): Result {
  const { state } = call;
  switch (request.length === 2 && request[0]) {
    case "start_child":
      return isByPid(state) ? startWithArguments(call, request[1]) : startSpec(call, request[1]);
    case "terminate_child":
    case "delete_child":
    case "restart_child":
      return askAnd(call, request, withUndefined);
    case "get_childspec":
      return askAnd(call, request, (answer) => {
        if (!isTagged(answer, "ok")) return answer;
        const spec = answer[1] as Child;
        return ["ok", { ...spec, start: showStart(spec), modules: showModules(spec) }];
      });
    case "which_child":
      return reply(findRow(state, request[1]), state);
    default:
      return call.fail("function_clause");
  }
}

function findRow(state: SupervisorState, key: Term): Term {
  if (isByPid(state) && !(key instanceof Pid)) return ["error", "simple_one_for_one"];
  const child = listChildren(state).find((one) => same(isByPid(state) ? one.pid : one.id, key));
  return child === undefined ? ["error", "not_found"] : ["ok", showRow(state, child)];
}

function startSpec(call: Call, spec: Term): Result {
  const checked = checkChildSpecs(call.ctx, [spec], call.state.flags.autoShutdown);
  if (!checked.ok) return reply(["error", checked.error], call.state);
  const child = checked.value[0] as Child;
  return askAnd(call, ["start_child", child], (answer) => {
    const failure = isTagged(answer, "error") ? answer[1] : undefined;
    if (!isTuple(failure) || !isTagged(failure[1], "child")) return withUndefined(answer);
    return ["error", isTagged(failure[0], "already_started") ? failure[0] : [failure[0], showChild(child)]];
  });
}

function startWithArguments(call: Call, extra: Term): Result {
  const items = itemsOf(extra);
  if (items !== undefined) return askAnd(call, ["start_child", items], withUndefined);
  const [module, name, args] = showStart(unpackSupervisor(call.state).specs[0] as Child);
  const entry = ["erlang", "apply", listOf([module, name, listOf(itemsOf(args) ?? [], extra)]), EMPTY];
  return reply(["error", ["EXIT", ["badarg", listOf([entry])]]], call.state);
}

function answerAsDynamic(call: Call, request: Tuple): Result {
  const [verb, subject] = request;
  if (request.length === 2 && verb === "terminate_child") return call.ask(request);
  if (request.length === 2 && verb === "start_child") return startDynamic(call, subject);
  return request.length === 4 && verb === "start_task"
    ? startTask(call, request)
    : call.fail("function_clause");
}

/** The restart type and shutdown time, for a task supervisor that TypeScript has started. */
const TASK_DEFAULTS = ["temporary", 5000];

function startTask(call: Call, [, args, restart, shutdown]: Tuple): Result {
  if (call.kind !== "task_supervisor") return call.fail(["badmatch", null]);
  const defaults = (storedAt(call.ctx, dictionaryOf(call.ctx.self), "Elixir.Task.Supervisor") ??
    TASK_DEFAULTS) as Tuple;
  if (restart === null && defaults[0] !== "temporary") return reply(["restart", defaults[0]], call.state);
  const module = "Elixir.Task.Supervised";
  return startDynamic(call, [
    [module, "start_link", args],
    restart ?? defaults[0],
    shutdown ?? defaults[1],
    "worker",
    listOf([module]),
  ]);
}

function startDynamic(call: Call, child: Term): Result {
  const { ctx, state } = call;
  if (state.dynamic.size >= (state.childrenMax as number)) return reply(["error", "max_children"], state);
  if (!isTuple(child) || child.length !== 5 || !isTuple(child[0]) || child[0].length !== 3)
    return call.failIn("handle_start_child", child);
  const checked = checkChildSpecs(ctx, [[nameChild(child[0]), ...child]], undefined);
  return checked.ok ? call.ask(["start_child", checked.value[0]]) : reply(["error", checked.error], state);
}

const STARTED_BY_MODULE: readonly Term[] = [
  "Elixir.GenServer",
  "Elixir.Supervisor",
  "Elixir.DynamicSupervisor",
];

/** A DynamicSupervisor is told no id, so observers get the child's module in its place. */
function nameChild([module, , args]: Tuple): Term {
  if (module === "Elixir.Task.Supervised") return "Elixir.Task";
  const [first] = itemsOf(args) ?? [];
  return STARTED_BY_MODULE.includes(module) && typeof first === "string" ? first : module;
}
