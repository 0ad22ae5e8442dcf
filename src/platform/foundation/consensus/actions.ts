/** Operator commands to the Raft servers: start an election, transfer leadership, align the election timers. */

import { type Node, sendFromOutside, type Term } from "../../../engine/kernel/index.ts";
import type { Action } from "../../../engine/world/faults/action.ts";
import { type ActionSpec, type Affected, defineAction } from "../../../engine/world/faults/action-spec.ts";
import { nodeNamed } from "../../../engine/world/faults/node-actions.ts";
import { CONSENSUS } from "./server-state.ts";

declare module "../../../engine/world/faults/action.ts" {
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
    title: "Campaign",
    what: "The server of a node stands for election now; it wins only if the others hear no leader.",
    phrases: [{ words: "let {target} stand for election" }],
    whySkipped: whyNoServer,
    apply: (world, { kind, target }, inputSeq) => cast([nodeNamed(world, target)], [kind], inputSeq),
    narration: {
      en: (_, who, target) => `${who} told ${target} to stand for election`,
      de: (_, who, target) => `${who} ${target} zur Wahl geschickt`,
    },
  }),
  defineAction({
    ...toServers,
    kind: "transfer_leadership",
    target: "node",
    title: "Make it leader",
    what: "The leader brings this server up to date and hands over to it.",
    phrases: [{ words: "hand leadership over to {target}" }],
    whySkipped: whyNoServer,
    apply(world, { kind, target }, inputSeq) {
      const node = nodeNamed(world, target);
      cast([node], [kind, node.index], inputSeq);
    },
    narration: {
      en: (_, who, target) => `${who} asked the leader to hand over to ${target}`,
      de: (_, who, target) => `${who} den Anführer gebeten, an ${target} zu übergeben`,
    },
  }),
  defineAction({
    ...toServers,
    kind: "align_timers",
    target: "world",
    title: "Align timers",
    what: "All servers wait equally long for a leader from now on, so that they stand for election together when it is gone.",
    phrases: [{ words: "align the election timers" }],
    whySkipped: ({ nodes }) => (nodes.some(hasServer) ? undefined : "no node runs a consensus server"),
    apply: ({ nodes }, { kind }, inputSeq) => cast(nodes, [kind], inputSeq),
    narration: {
      en: (_, who) => `${who} let all servers wait equally long for a leader`,
      de: (_, who) => `${who} alle Server gleich lange auf einen Anführer warten lassen`,
    },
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
