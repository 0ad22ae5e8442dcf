/** What orders to the servers of the replicated log do: each goes to the server of a node, as from an operator's console. */

import { CONSENSUS } from "../../platform/foundation/consensus/index.ts";
import { type Node, sendFromOutside, type Term } from "../kernel/index.ts";
import type { Affected } from "./apply-input.ts";
import type { ConsensusOrder } from "./faults/action.ts";
import { nodeIndexOf } from "./faults/targets.ts";

export function hasServer(node: Node): boolean {
  return node.up && node.names.has(CONSENSUS);
}

export function applyOrder({ nodes }: Affected, { kind, target }: ConsensusOrder, inputSeq: number): void {
  const index = nodeIndexOf(target, nodes.length);
  const told = kind === "align_timers" ? nodes : nodes.filter((node) => node.index === index);
  const order: Term = kind === "transfer_leadership" ? [kind, index ?? 0] : [kind];
  for (const node of told) {
    if (hasServer(node)) sendFromOutside(node, CONSENSUS, ["$gen_cast", order], inputSeq);
  }
}
