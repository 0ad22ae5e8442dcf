/** Messages, exit signals, links, monitors, aliases and registered names. */

/**
 * The `DOWN` of a process that was already dead can overtake a message that the monitoring process sent to itself.
 *
 * @difference Processes
 */

import { type AliasMode, type Context, receiveWithin, type Term, work } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { MACHINE, waitFor } from "../runtime/machine.ts";
import { nameOfNode, ownName } from "../runtime/node-names.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { atomName, isAtom, isPid, isRef } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { atomArgument } from "./arguments.ts";
import type { Functions, NativeModule } from "./native-module.ts";
import {
  addressOf,
  connectedNode,
  isNameOnNode,
  localPidArgument,
  optionsArgument,
  refArgument,
  unsupported,
} from "./process-arguments.ts";

function deliver(ctx: Context, to: Term, message: Term): Term {
  if (isPid(to) || isRef(to)) ctx.send(to, message);
  else if (isNameOnNode(to)) {
    const address = addressOf(ctx, to);
    const target = typeof address === "string" ? ctx.whereis(address) : address;
    if (target !== undefined) ctx.send(target, message);
  } else
    ctx.send((typeof to === "string" && ctx.whereis(to)) || badArgument(1, "invalid destination"), message);
  return message;
}

const send = onSharedState(deliver);

/** Goes on with `result` when the signals that are under way on this node have arrived. */
function afterSignals(result: (ctx: Context) => Term, lateUs?: (ctx: Context) => number): Term {
  return waitFor(function* (ctx) {
    yield* receiveWithin(0, () => false);
    const waitUs = lateUs?.(ctx) ?? 0;
    if (waitUs > 0) yield* work(waitUs);
    return result(ctx);
  });
}

function monitor(ctx: Context, to: Term, options: Term = EMPTY): Term {
  const alias = optionsArgument(options, 3, ["alias"]).get("alias") as AliasMode | undefined;
  if (alias !== undefined && !["explicit_unalias", "demonitor", "reply_demonitor"].includes(alias))
    badArgument(3, "invalid option in list");
  const how = alias === undefined ? {} : { alias };
  if (isPid(to) || isAtom(to)) return ctx.monitor(isPid(to) ? to : atomName(to), how);
  if (!isNameOnNode(to)) badArgument(2, "not a pid");
  const address = addressOf(ctx, to);
  if (address !== undefined) return ctx.monitor(address, how);
  const ref = ctx.makeRef();
  ctx.send(ctx.self, ["DOWN", ref, "process", to, "noconnection"]);
  return ref;
}

function monitorOfType(ctx: Context, type: Term, to: Term, options?: Term): Term {
  return type === "process" ? monitor(ctx, to, options) : unsupported("monitor type", type);
}

const demonitor = onSharedState((ctx, ref, given = EMPTY) => {
  const options = optionsArgument(given, 2, ["flush", "info"]);
  return ctx.demonitor(refArgument(ref), { flush: options.has("flush") }) || !options.has("info");
});

/** After `false` the name of the process is free and its monitors have fired, as on the BEAM. */
const isAlive = onSharedState(
  (ctx, pid) =>
    ctx.isAlive(localPidArgument(ctx, pid)) || afterSignals(() => false, MACHINE.scheduler?.lateNoticesUs),
);

function register(ctx: Context, name: Term, pid: Term): Term {
  const key = atomArgument(name);
  const process = isPid(pid) ? localPidArgument(ctx, pid, 2) : badArgument(2, "not a pid or a port");
  const held = ctx.processInfo(process, "registered_name");
  if (key === "undefined") badArgument(1, "'undefined' is not a valid name");
  if (held === undefined) badArgument(2, "the pid does not refer to an existing process");
  if (held !== null) badArgument(2, "this process or port already has a name");
  if (ctx.whereis(key) !== undefined) badArgument(1, "name is in use");
  ctx.register(key, process);
  return true;
}

const alias = onSharedState((ctx, options = EMPTY) =>
  ctx.alias({ reply: optionsArgument(options, 1, ["reply", "explicit_unalias"]).has("reply") }),
);

/** Those that `Process` and `:erlang` spell alike. */
const SHARED: Functions = {
  "exit/2": onSharedState((ctx, pid, reason) => {
    ctx.exit(isPid(pid) ? pid : badArgument(1, "invalid destination"), reason);
    return true;
  }),
  "link/1": onSharedState((ctx, pid) => {
    ctx.link(isPid(pid) ? pid : badArgument(1, "not a pid or a port"));
    return true;
  }),
  "unlink/1": onSharedState((ctx, pid) => {
    ctx.unlink(isPid(pid) ? pid : badArgument(1, "not a pid"));
    return true;
  }),
  "demonitor/1": demonitor,
  "demonitor/2": demonitor,
  "alias/0": alias,
  "alias/1": alias,
  "unalias/1": onSharedState((ctx, ref) => ctx.unalias(refArgument(ref))),
  "unregister/1": onSharedState((ctx, name) => {
    if (ctx.whereis(atomArgument(name)) === undefined) badArgument(1, "not a pid");
    ctx.unregister(atomArgument(name));
    return true;
  }),
  "registered/0": onSharedState((ctx) => listOf(ctx.registered().map(({ name }) => name))),
  "send/3": onSharedState((ctx, to, message, options) => {
    const isLocalOnly = optionsArgument(options, 3, ["noconnect", "nosuspend"]).has("noconnect");
    const node =
      isPid(to) && to.node !== ctx.node ? nameOfNode(to.node) : isNameOnNode(to) ? to[1] : ownName(ctx);
    if (isLocalOnly && connectedNode(ctx, node) === undefined) return "noconnect";
    deliver(ctx, to, message);
    return "ok";
  }),
};

export const SIGNAL_MODULES: readonly NativeModule[] = [
  { name: "Elixir.Kernel", blocking: { "send/2": send } },
  {
    name: "Elixir.Process",
    blocking: {
      ...SHARED,
      "alive?/1": isAlive,
      "monitor/1": onSharedState(monitor),
      "monitor/2": onSharedState(monitor),
      "whereis/1": onSharedState((ctx, name) => ctx.whereis(atomArgument(name)) ?? null),
    },
  },
  {
    name: "erlang",
    blocking: {
      ...SHARED,
      "send/2": send,
      "is_process_alive/1": isAlive,
      "monitor/2": onSharedState(monitorOfType),
      "monitor/3": onSharedState(monitorOfType),
      "register/2": onSharedState(register),
      "whereis/1": onSharedState((ctx, name) => ctx.whereis(atomArgument(name)) ?? "undefined"),
      "yield/0": () => afterSignals(() => true),
    },
  },
];
