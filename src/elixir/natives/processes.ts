/** Spawning, and the flags and description of a process. */

import type { Context, Mfa, Pid, ProcessInfoItem, Term } from "../../engine/kernel/index.ts";
import { externalFun, publicModule } from "../runtime/closures.ts";
import { badArgument, context } from "../runtime/errors.ts";
import type { Code } from "../runtime/machine.ts";
import { spawnable } from "../runtime/processes.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { isFun, isTuple, moduleText } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { atomArgument, listArgument, textArgument } from "./arguments.ts";
import { DICTIONARY_MODULES } from "./dictionary.ts";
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

declare module "../../engine/kernel/events.ts" {
  interface DeclaredEvents {
    [HALT_EVENT]: Term;
  }
}

type How = { readonly link?: boolean; readonly monitor?: boolean };

/** `what` is a function, or a module, a name and arguments. The second result names the process in views. */
function entryOf(what: readonly Term[]): readonly [Mfa, string] {
  const [first, name, list] = what;
  if (what.length === 1) return [spawnable(isFun(first) ? first : badArgument(1, "not a fun"), []), "fn"];
  const [module, fn, args] = [atomArgument(first), atomArgument(name, 2), listArgument(list, 3)];
  return [
    spawnable(externalFun(publicModule(module, fn, list), fn, args.length), args),
    `${moduleText(module)}.${fn}/${args.length}`,
  ];
}

function spawn(ctx: Context, what: readonly Term[], { link = false, monitor = false }: How): Term {
  const [entry, label] = entryOf(what);
  return monitor ? ctx.spawnMonitor(entry, { link, label }) : ctx.spawn(entry, { link, label });
}

const spawner = (how: How): Code => onSharedState((ctx, ...what) => spawn(ctx, what, how));

/** These tune the garbage collector, which no program can observe here. */
const MEMORY_OPTIONS = ["fullsweep_after", "min_heap_size", "min_bin_vheap_size", "message_queue_data"];

const spawnWithOptions = onSharedState((ctx, ...args) => {
  const options = optionsArgument(args.at(-1), args.length, ["link", "monitor", ...MEMORY_OPTIONS]);
  if (options.has("monitor") && options.get("monitor") !== true)
    unsupported("option", ["monitor", options.get("monitor")]);
  return spawn(ctx, args.slice(0, -1), { link: options.has("link"), monitor: options.has("monitor") });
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

const setFlag = onSharedState((ctx, flag, value) => {
  if (flag !== "trap_exit") unsupported("process flag", flag);
  return ctx.trapExit(
    typeof value === "boolean" ? value : badArgument(2, "invalid value for this process flag"),
  );
});

const processes = onSharedState((ctx) => listOf(ctx.processes()));

export const PROCESS_MODULES: readonly NativeModule[] = [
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
      "process_info/1": delegateTo("elixir_process", "info"),
      "process_info/2": delegateTo("elixir_process", "info"),
    },
  },
  { name: "elixir", functions: { "draw/0": () => context().draw("elixir") } },
  {
    name: "elixir_process",
    blocking: {
      "spawn_labelled/3": onSharedState((ctx, fun, label, link) =>
        ctx.spawn(spawnable(fun, []), { link: link === true, label: textArgument(label) }),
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
      "kernel_info/2": (pid, item) => {
        const value = context().processInfo(pid as Pid, item as ProcessInfoItem);
        return isTuple(value) ? listOf(value) : (value ?? null);
      },
    },
  },
];
