/** Finds the extra nodes of a run from any node's code, whichever other features have one. */

import type { Context, Node } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";

type Where = Pick<Context, "code">;

/** Ascending by node. The platform fills it from the features' `extraNode`. */
export const EXTRA_NODES = defineHook<{ readonly feature: string; readonly node: number }>("extra_nodes");

/** Module and registered name. */
export const EXTRA_NODE_MONITOR = "extra_node_monitor";

/** Takes a process's context, or a node. Undefined if the run has no such feature. */
export function extraNodeIndex(where: Where, feature: string): number | undefined {
  return EXTRA_NODES.valuesIn(where).find((one) => one.feature === feature)?.node;
}

export function extraNodeOf(nodes: readonly Node[], feature: string): Node | undefined {
  const [first] = nodes;
  return first && nodes[extraNodeIndex(first, feature) ?? -1];
}

export function isExtraNode(ctx: Pick<Context, "code" | "node">): boolean {
  return EXTRA_NODES.valuesIn(ctx).some(({ node }) => node === ctx.node);
}

/** `ctx.connectedNodes()` without the extra nodes, which run none of the platform's services. */
export function connectedMembers(ctx: Context): readonly number[] {
  const [first] = EXTRA_NODES.valuesIn(ctx);
  return first === undefined
    ? ctx.connectedNodes()
    : ctx.connectedNodes().filter((node) => node < first.node);
}

/** The nodes of a world without the extra ones. */
export function memberNodes(nodes: readonly Node[]): readonly Node[] {
  const first = nodes[0] && EXTRA_NODES.valuesIn(nodes[0])[0];
  return first === undefined ? nodes : nodes.slice(0, first.node);
}
