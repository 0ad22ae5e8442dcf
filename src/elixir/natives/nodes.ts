/** The connections and cookies of this node, and the forms of `spawn` that take a node. */

/**
 * A script runs on `:nonode@nohost`, and only a [test](docs/reference/formats.md#nodes-of-a-test) can start nodes. An application on the platform, a lab and the console
 * of a built-in scenario use that scenario's network, which can lose and reorder messages. There `Node.connect/1` only reports
 * a connection, and disconnecting, cookies and the options of `monitor_nodes` are unsupported.
 *
 * @difference Processes
 */

import type { Context, Pid, Term } from "#beam/kernel/index.ts";
import { cookieKey, DEFAULT_COOKIE, NET_KERNEL, PASSIVE, SUBSCRIPTIONS } from "../distribution/net-kernel.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { indexOfNode, NO_NAME, nameOfNode, ownName } from "../runtime/node-names.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import type { Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { same } from "../terms/order.ts";
import {
  delegateModule,
  delegatesIf,
  delegateTo,
  type Functions,
  type NativeModule,
} from "./native-module.ts";

const NODE = "Elixir.Node";
/** The library's part of this, in library/processes/net-kernel.ex. */
const NET = "elixir_net";

const connected = onSharedState((ctx) => listOf(ctx.connectedNodes().map(nameOfNode)));

const SPAWNING: Functions = Object.fromEntries(
  ["spawn", "spawn_link", "spawn_monitor"].flatMap((name) =>
    [2, 4].map((arity) => [`${name}/${arity}`, delegateTo(NODE, name)]),
  ),
);

const isDistributed = (): boolean => MACHINE.context?.clusterNames !== undefined;

/** Functions that `:elixir_net` has under the given names. They are undefined on a scenario's own network. */
function ofDistribution(module: string, targets: Readonly<Record<string, string>>): Functions {
  const isAvailable = (): boolean => isDistributed() || MACHINE.context?.nodeName === NO_NAME;
  return delegatesIf(isAvailable, [module, NET], targets);
}

/** The rows of a setting that begin with the pid of a live process. */
const liveRows = (ctx: Context, key: string): Tuple[] =>
  ((storedAt(ctx, NODE_STORE, key) ?? []) as Tuple[]).filter(([pid]) => ctx.isAlive(pid as Pid));

/** Each call adds a subscription, and one call ends all that have the same options. */
function subscribe(ctx: Context, isOn: Term, options: Term): Term {
  const [rows, row] = [liveRows(ctx, SUBSCRIPTIONS), [ctx.self, options]];
  putStored(ctx, NODE_STORE, SUBSCRIPTIONS, isOn ? [...rows, row] : rows.filter((one) => !same(one, row)));
  return "ok";
}

const cookieKeyOf = (ctx: Context, node: Term): string =>
  cookieKey(node === ownName(ctx) ? undefined : String(node));

const NET_MODULE: NativeModule = {
  name: NET,
  guards: {
    "distributed?/0": isDistributed,
  },
  functions: {
    "never_connect/0": () => {
      if (!isDistributed()) return "ok";
      const ctx = context();
      putStored(ctx, NODE_STORE, PASSIVE, [...liveRows(ctx, PASSIVE), [ctx.self]]);
      return "ok";
    },
    "note_stopping/0": () => {
      if (isDistributed()) putStored(context(), NODE_STORE, "stopping", true);
      return "ok";
    },
  },
  blocking: {
    "subscribe/2": onSharedState(subscribe),
    "send_request/2": onSharedState((ctx, name, request) => {
      const node = indexOfNode(name as string) ?? -1;
      if (node >= 0) ctx.send({ name: NET_KERNEL, node }, request);
      return node >= 0;
    }),
    "cookie/1": onSharedState(
      (ctx, node) =>
        storedAt(ctx, NODE_STORE, cookieKeyOf(ctx, node)) ??
        storedAt(ctx, NODE_STORE, cookieKey()) ??
        DEFAULT_COOKIE,
    ),
    "put_cookie/2": onSharedState((ctx, node, cookie) => {
      putStored(ctx, NODE_STORE, cookieKeyOf(ctx, node), cookie);
      return true;
    }),
  },
};

const COOKIES = { "get_cookie/0": "get_cookie", "set_cookie/1": "set_cookie", "set_cookie/2": "set_cookie" };

export const NODE_MODULES: readonly NativeModule[] = [
  delegateModule("global_group", "elixir_global_group", {
    "monitor_nodes/1": "monitor_nodes",
    "own_nodes/0": "own_nodes",
    "global_groups/0": "global_groups",
  }),
  NET_MODULE,
  {
    name: NODE,
    blocking: { "list/0": connected, ...ofDistribution(NODE, { ...COOKIES, "disconnect/1": "disconnect" }) },
  },
  { name: "net_adm", blocking: ofDistribution("net_adm", { "ping/1": "ping" }) },
  {
    name: "erlang",
    blocking: {
      ...SPAWNING,
      ...ofDistribution("erlang", {
        ...COOKIES,
        "get_cookie/1": "get_cookie",
        "disconnect_node/1": "disconnect",
      }),
      "nodes/0": connected,
      "nodes/1": delegateTo(NODE, "list"),
      "is_alive/0": delegateTo(NODE, "alive?"),
      "monitor_node/2": delegateTo(NODE, "monitor"),
    },
  },
  {
    name: "net_kernel",
    blocking: {
      ...ofDistribution("net_kernel", {
        "monitor_nodes/2": "monitor_nodes",
        "connect_node/1": "connect",
        "disconnect/1": "disconnect",
      }),
      "monitor_nodes/1": onSharedState((ctx, isOn) => {
        if (typeof isOn !== "boolean") return "error";
        if (isDistributed()) return subscribe(ctx, isOn, ["plain", null, []]);
        ctx.monitorNodes(isOn);
        return "ok";
      }),
    },
  },
];
