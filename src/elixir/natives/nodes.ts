/** The connections of this node, and the forms of `spawn` that take a node. */

/**
 * A cluster's node names have no `@host`, so code that splits `node()` at the `@` fails. A script or a test runs on
 * `:nonode@nohost`.
 *
 * @difference Processes
 */

import { nodeName } from "../../engine/base/index.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { listOf } from "../terms/lists.ts";
import { delegateTo, type Functions, type NativeModule } from "./native-module.ts";

const NODE = "Elixir.Node";

const connected = onSharedState((ctx) => listOf(ctx.connectedNodes().map(nodeName)));

const SPAWNING: Functions = Object.fromEntries(
  ["spawn", "spawn_link", "spawn_monitor"].flatMap((name) =>
    [2, 4].map((arity) => [`${name}/${arity}`, delegateTo(NODE, name)]),
  ),
);

export const NODE_MODULES: readonly NativeModule[] = [
  { name: NODE, blocking: { "list/0": connected } },
  {
    name: "erlang",
    blocking: {
      ...SPAWNING,
      "nodes/0": connected,
      "nodes/1": delegateTo(NODE, "list"),
      "is_alive/0": delegateTo(NODE, "alive?"),
      "monitor_node/2": delegateTo(NODE, "monitor"),
    },
  },
  {
    name: "net_kernel",
    blocking: {
      "monitor_nodes/1": onSharedState((ctx, isOn) => {
        if (typeof isOn !== "boolean") return "error";
        ctx.monitorNodes(isOn);
        return "ok";
      }),
    },
  },
];
