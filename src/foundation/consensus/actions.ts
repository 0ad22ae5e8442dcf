/** Operator commands to the Raft servers: start an election, transfer leadership, align the election timers. */

import { type Node, sendFromOutside, type Term } from "#beam/kernel/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import { type ActionSpec, type Affected, defineAction } from "#beam/world/faults/action-spec.ts";
import { nodeNamed } from "#beam/world/faults/node-actions.ts";
import { CONSENSUS } from "./server-state.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    campaign: NoFields;
    transfer_leadership: NoFields;
    align_timers: NoFields;
  }
}

const toServers = { family: "node", role: "order", fields: [] } as const;

export const CONSENSUS_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toServers,
    kind: "campaign",
    target: "node",
    title: "Start an election",
    what: "The node's Raft server becomes a candidate now; it wins only if the others have no current leader.",
    phrases: [{ words: "let {target} stand for election" }],
    whySkipped: whyNoServer,
    apply: (world, { kind, target }, inputSeq) => cast([nodeNamed(world, target)], [kind], inputSeq),
    narration: { en: (_, who, target) => `${who} made ${target} start an election` },
  }),
  defineAction({
    ...toServers,
    kind: "transfer_leadership",
    target: "node",
    title: "Transfer leadership",
    what: "The leader brings this server's log up to date and transfers leadership to it.",
    phrases: [{ words: "hand leadership over to {target}" }],
    whySkipped: whyNoServer,
    apply(world, { kind, target }, inputSeq) {
      const node = nodeNamed(world, target);
      cast([node], [kind, node.index], inputSeq);
    },
    narration: { en: (_, who, target) => `${who} asked the leader to transfer leadership to ${target}` },
  }),
  defineAction({
    ...toServers,
    kind: "align_timers",
    target: "world",
    title: "Align election timeouts",
    what: "All servers use the same election timeout from now on, which causes split votes when the leader fails.",
    phrases: [{ words: "align the election timers" }],
    whySkipped: ({ nodes }) => (nodes.some(hasServer) ? undefined : "no node runs a consensus server"),
    apply: ({ nodes }, { kind }, inputSeq) => cast(nodes, [kind], inputSeq),
    narration: { en: (_, who) => `${who} gave all servers the same election timeout` },
  }),
];

function hasServer(node: Node): boolean {
  return node.up && node.names.has(CONSENSUS);
}

function whyNoServer(world: Affected, { target }: Action): string | undefined {
  return hasServer(nodeNamed(world, target)) ? undefined : `${target} runs no consensus server now`;
}

function cast(nodes: readonly Node[], request: Term, inputSeq: number): void {
  for (const node of nodes.filter(hasServer))
    sendFromOutside(node, CONSENSUS, ["$gen_cast", request], inputSeq);
}
