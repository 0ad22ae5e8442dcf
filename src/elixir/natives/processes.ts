/** Spawning, and the flags and description of a process. */

/**
 * `Process.info` has fewer items, and its sizes and reductions are estimates. Tracing and
 * `:erlang.hibernate` are unsupported; a callback may return `:hibernate`.
 *
 * @difference Processes
 */

/**
 * A priority and the garbage collector's flags are accepted and have no effect. `:max_heap_size` is unsupported.
 *
 * @difference Processes
 */

import {
  type Context,
  isTagged,
  type Mfa,
  type Pid,
  type ProcessInfoItem,
  type Term,
} from "#beam/kernel/index.ts";
import { capturedInput } from "../runtime/captures.ts";
import { externalFun, publicModule } from "../runtime/closures.ts";
import { findCurrentStack } from "../runtime/current-function.ts";
import { deleteStored, dictionaryOf, putStored, storedAt, storedRows } from "../runtime/dictionary.ts";
import { badArgument, context } from "../runtime/errors.ts";
import { inspected } from "../runtime/execution.ts";
import { inheritLeader, leaderOf, setLeader } from "../runtime/group-leaders.ts";
import { type Code, MACHINE } from "../runtime/machine.ts";
import { ownName } from "../runtime/node-names.ts";
import { findInitialCall, spawnable } from "../runtime/processes.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { stringOf } from "../terms/binaries.ts";
import { adoptNotice } from "../terms/foreign.ts";
import { isFun, isSmall, isTuple, moduleText, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { same } from "../terms/order.ts";
import { atomArgument, listArgument, textArgument } from "./arguments.ts";
import { INITIAL_CALL_MODULE, userModuleOf } from "./initial-call.ts";
import { haltPeer, isPeer } from "./localhost.ts";
import { delegateTo, type Functions, type NativeModule } from "./native-module.ts";
import { NODE_MODULES } from "./nodes.ts";
import { OTP_BRIDGE_MODULES } from "./otp.ts";
import { localPidArgument, optionsArgument, unsupported } from "./process-arguments.ts";
import { REGISTRY_MODULES } from "./registry.ts";
import { SETTING_MODULES } from "./settings.ts";
import { SIGNAL_MODULES } from "./signals.ts";
import { TIMER_MODULES } from "./timers.ts";

/** Its data is the exit code. */
export const HALT_EVENT = "elixir.halt";

// The flags of a process. All but `trap_exit` tune the BEAM's scheduler or collector, so here they are only stored.

const isCount = (value: Term): boolean => isSmall(value) && value >= 0;
const isOneOf =
  (...values: Term[]) =>
  (value: Term): boolean =>
    values.includes(value);

const TUNING_FLAGS = new Map<string, readonly [initial: Term, isValid: (value: Term) => boolean]>([
  ["priority", ["normal", isOneOf("low", "normal", "high", "max")]],
  ["message_queue_data", ["on_heap", isOneOf("on_heap", "off_heap")]],
  ["fullsweep_after", [65535, isCount]],
  ["min_heap_size", [233, isCount]],
  ["min_bin_vheap_size", [46422, isCount]],
  ["async_dist", [false, isOneOf(true, false)]],
]);

const storeOf = (pid: Pid): string => `$flags.${pid.serial}`;
const initialValue = (flag: Term): Term => TUNING_FLAGS.get(flag as string)?.[0];

const UNSUPPORTED_FLAGS: readonly Term[] = [
  "error_handler",
  "max_heap_size",
  "save_calls",
  "scheduler",
  "sensitive",
];

function isValidFlag(flag: Term, value: Term): boolean {
  if (flag === "trap_exit") return typeof value === "boolean";
  return (TUNING_FLAGS.get(flag as string) ?? unsupported("process flag", flag))[1](value);
}

const setFlag = onSharedState((ctx, flag, value) => {
  const isKnown =
    flag === "trap_exit" || TUNING_FLAGS.has(flag as string) || UNSUPPORTED_FLAGS.includes(flag);
  if (!isKnown) badArgument(1, "invalid process flag");
  if (!isValidFlag(flag, value)) badArgument(2, "invalid value for this process flag");
  if (flag === "trap_exit") return ctx.trapExit(value === true);
  return putStored(ctx, storeOf(ctx.self), flag, value) ?? initialValue(flag);
});

const FLAG_MODULE: NativeModule = {
  name: "elixir_process",
  functions: {
    "stored_flag/2": (pid, flag) => storedAt(context(), storeOf(pid as Pid), flag) ?? initialValue(flag),
  },
};

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [HALT_EVENT]: Term;
  }
}

type How = { readonly link?: boolean; readonly monitor?: boolean; readonly priority?: Term };

/** `what` is a function, or a module, a name and arguments. The second result names the process in views. */
function entryOf(what: readonly Term[], priority: Term): readonly [Mfa, string] {
  const before =
    priority === undefined
      ? undefined
      : ([externalFun("erlang", "process_flag", 2), ["priority", priority]] as const);
  const [first, name, list] = what;
  if (what.length === 1) {
    const fun = isFun(first) ? first : badArgument(1, "not a fun");
    const owner = userModuleOf(fun);
    return [spawnable(fun, [], { first: before }), owner === undefined ? "fn" : `fn in ${moduleText(owner)}`];
  }
  const [module, fn, args] = [atomArgument(first), atomArgument(name, 2), listArgument(list, 3)];
  const details = { first: before, initialCall: [module, fn, args.length] };
  return [
    spawnable(externalFun(publicModule(module, fn, list), fn, args.length), args, details),
    `${moduleText(module)}.${fn}/${args.length}`,
  ];
}

function spawn(ctx: Context, what: readonly Term[], { link = false, monitor = false, priority }: How): Term {
  const [entry, label] = entryOf(what, priority);
  countWork(COST_NS.spawn);
  if (!monitor) return inheritLeader(ctx, ctx.spawn(entry, { link, label }));
  const spawned = ctx.spawnMonitor(entry, { link, label });
  inheritLeader(ctx, spawned[0]);
  return spawned;
}

const spawner = (how: How): Code => onSharedState((ctx, ...what) => spawn(ctx, what, how));

const spawnWithOptions = onSharedState((ctx, ...args) => {
  const options = optionsArgument(args.at(-1), args.length, ["link", "monitor", ...TUNING_FLAGS.keys()]);
  if (options.has("monitor") && options.get("monitor") !== true)
    unsupported("option", ["monitor", options.get("monitor")]);
  for (const [flag, value] of options)
    if (TUNING_FLAGS.has(flag as string) && !isValidFlag(flag, value))
      badArgument(args.length, "invalid spawn option");
  return spawn(ctx, args.slice(0, -1), {
    link: options.has("link"),
    monitor: options.has("monitor"),
    priority: options.get("priority"),
  });
});

const SPAWNING: Functions = {
  "spawn/1": spawner({}),
  "spawn/3": spawner({}),
  "spawn_link/1": spawner({ link: true }),
  "spawn_link/3": spawner({ link: true }),
  "spawn_monitor/1": spawner({ monitor: true }),
  "spawn_monitor/3": spawner({ monitor: true }),
};

const MAKE_REF: Functions = { "make_ref/0": () => context().makeRef() };

const processes = onSharedState((ctx) => listOf(ctx.processes()));

/** The items that the BEAM has, also those that are unsupported here. */
const INFO_ITEMS: readonly Term[] = `async_dist backtrace binary catchlevel current_function current_location
  current_stacktrace dictionary error_handler fullsweep_after garbage_collection garbage_collection_info group_leader
  heap_size initial_call label last_calls links max_heap_size memory message_queue_data message_queue_len messages
  min_bin_vheap_size min_heap_size monitored_by monitors parent priority priority_messages reductions registered_name
  sequential_trace_token stack_size status suspending total_heap_size trace trap_exit`.split(/\s+/);

const isInfoItem = (item: Term): boolean => INFO_ITEMS.includes(item) || isTagged(item, "dictionary");

function processInfo(...args: Term[]): Term {
  const [pid, items = EMPTY] = args;
  localPidArgument(context(), pid);
  if (!(itemsOf(items) ?? [items]).every(isInfoItem)) badArgument(2, "invalid item or item list");
  return delegateTo("elixir_process", "info")(...args);
}

/**
 * The functions of `:elixir_leader` (group leaders) that are written in TypeScript. The others are in library/printing/group-leader.ex.
 */
const GROUP_LEADER_MODULE: NativeModule = {
  name: "elixir_leader",
  functions: {
    /** The group leader of a process. Here and below, `nil` stands for the node's `:user` process. */
    "stored/1": (pid) => leaderOf(context(), pid as Pid) ?? null,
    "store/2": (pid, leader) => {
      setLeader(context(), pid as Pid, (leader ?? undefined) as Pid | undefined);
      return true;
    },
    "pass_to/1": (pid) => inheritLeader(context(), pid as Pid),
    /** How a report names the running process if its group leader is on another node; otherwise nil. */
    "remote_name/0": () => {
      const ctx = context();
      if ((leaderOf(ctx, ctx.self)?.node ?? ctx.node) === ctx.node) return null;
      return stringOf(`#PID<${ctx.node + 1}.${ctx.self.serial}.0> on node ${inspected(ownName(ctx))}`);
    },
    /** The I/O device of the running process: its group leader. It is nil for `:user`, and while `capture_io` replaces the leader. */
    "device/0": () => {
      const leader = MACHINE.context && leaderOf(MACHINE.context, MACHINE.context.self);
      return leader === undefined || capturedInput(context()) !== null ? null : leader;
    },
  },
};

const own = (): string => dictionaryOf(context().self);
const rows = (): Tuple[] => storedRows(context(), own());
const orElse = (value: Term, otherwise: Term): Term => (value === undefined ? otherwise : value);
/** Elixir's functions cannot tell the value `:undefined` from an absent key. */
const defined = (value: Term, otherwise: Term = null): Term =>
  value === undefined || value === "undefined" ? otherwise : value;

const LISTING: Functions = {
  "get/0": () => listOf(rows()),
  "get_keys/0": () => listOf(rows().map(([key]) => key)),
  "get_keys/1": (value) => listOf(rows().flatMap((row) => (same(row[1], value) ? [row[0]] : []))),
};

/** The process dictionary. */
const DICTIONARY_MODULES: readonly NativeModule[] = [
  {
    name: "Elixir.Process",
    functions: {
      ...LISTING,
      "get/1": (key) => defined(storedAt(context(), own(), key)),
      "get/2": (key, otherwise) => defined(storedAt(context(), own(), key), otherwise),
      "put/2": (key, value) => defined(putStored(context(), own(), key, value)),
      "delete/1": (key) => defined(deleteStored(context(), own(), key)),
    },
  },
  {
    name: "erlang",
    functions: {
      ...LISTING,
      "get/1": (key) => orElse(storedAt(context(), own(), key), "undefined"),
      "put/2": (key, value) => orElse(putStored(context(), own(), key, value), "undefined"),
      "erase/1": (key) => orElse(deleteStored(context(), own(), key), "undefined"),
      "erase/0": () => {
        const all = rows();
        for (const [key] of all) deleteStored(context(), own(), key);
        return listOf(all);
      },
    },
  },
  {
    name: "elixir_process",
    functions: {
      "dictionary/1": (pid) => listOf(storedRows(context(), dictionaryOf(pid as Pid))),
    },
  },
];

export const PROCESS_MODULES: readonly NativeModule[] = [
  FLAG_MODULE,
  GROUP_LEADER_MODULE,
  INITIAL_CALL_MODULE,
  ...DICTIONARY_MODULES,
  ...NODE_MODULES,
  ...OTP_BRIDGE_MODULES,
  ...REGISTRY_MODULES,
  ...SETTING_MODULES,
  ...SIGNAL_MODULES,
  ...TIMER_MODULES,
  { name: "Elixir.Kernel", functions: MAKE_REF, blocking: SPAWNING },
  {
    name: "Elixir.Process",
    blocking: {
      "flag/2": setFlag,
      "spawn/2": spawnWithOptions,
      "spawn/4": spawnWithOptions,
      "list/0": processes,
    },
  },
  {
    name: "erlang",
    functions: {
      ...MAKE_REF,
      "garbage_collect/0": () => true,
      "garbage_collect/1": (pid) => context().isAlive(localPidArgument(context(), pid)),
      "halt/1": (code) => {
        if (isPeer()) haltPeer(code);
        context().emit(HALT_EVENT, code);
        return "ok";
      },
    },
    blocking: {
      ...SPAWNING,
      "spawn_opt/2": spawnWithOptions,
      "spawn_opt/4": spawnWithOptions,
      "process_flag/2": setFlag,
      "processes/0": processes,
      "garbage_collect/2": delegateTo("elixir_process", "garbage_collect"),
      "group_leader/0": delegateTo("Elixir.Process", "group_leader"),
      "group_leader/2": delegateTo("elixir_process", "set_group_leader"),
      "process_info/1": processInfo,
      "process_info/2": processInfo,
    },
  },
  { name: "elixir", functions: { "draw/0": () => context().draw("elixir") } },
  {
    name: "elixir_process",
    blocking: {
      "waiting_stack/1": findCurrentStack,
      "spawn_labelled/3": onSharedState((ctx, fun, label, link) =>
        inheritLeader(
          ctx,
          ctx.spawn(spawnable(fun, []), { link: link === true, label: textArgument(label) }),
        ),
      ),
    },
    functions: {
      "unsupported/2": (what, term) => unsupported(textArgument(what), term),
      /** It is no scheduling point, so the process that was just spawned cannot exit before it. */
      "monitor_spawned/1": (pid) => context().monitor(pid as Pid),
      "now_us/0": () => Math.floor(context().now()),
      "set_view_label/1": (label) => {
        context().setLabel(textArgument(label));
        return "ok";
      },
      "is_present/1": (pid) =>
        context().processInfo(localPidArgument(context(), pid), "status") !== undefined,
      "spawned_call/1": (pid) => findInitialCall(context(), pid as Pid),
      "kernel_info/2": (pid, item) => {
        const value = context().processInfo(pid as Pid, item as ProcessInfoItem);
        return isTuple(value) ? listOf(value.map(adoptNotice)) : (value ?? null);
      },
    },
  },
];
