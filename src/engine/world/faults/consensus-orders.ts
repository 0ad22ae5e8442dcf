/** Orders to the servers of the replicated log: who is to lead, and when elections collide. */

import type { ActionSpec } from "./action-spec.ts";

const toServers = { family: "node", role: "order", fields: [] } as const;

export const CONSENSUS_ORDERS: readonly ActionSpec[] = [
  {
    ...toServers,
    kind: "campaign",
    target: "node",
    title: "Campaign",
    what: "The server of a node stands for election now; it wins only if the others hear no leader.",
    phrases: [{ words: "let {target} stand for election" }],
  },
  {
    ...toServers,
    kind: "transfer_leadership",
    target: "node",
    title: "Make it leader",
    what: "The leader brings this server up to date and hands over to it.",
    phrases: [{ words: "hand leadership over to {target}" }],
  },
  {
    ...toServers,
    kind: "align_timers",
    target: "world",
    title: "Align timers",
    what: "All servers wait equally long for a leader from now on, so that they stand for election together when it is gone.",
    phrases: [{ words: "align the election timers" }],
  },
];
