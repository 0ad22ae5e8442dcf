/** Counts the messages of a solution's agents: those of the whole team, without the lab's own. */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";
import { countSentMessages } from "#mabeam/platform/index.ts";

const SENT_BY_LAB: ObservationLog = {
  name: "lab.agent_messages",
  keysKept: 1,
  reduce: (total) => Number(total ?? 0) + 1,
};

export function recordLabMessage(ctx: Context): void {
  ctx.observe(SENT_BY_LAB, 0, null);
}

export function countSolutionMessages(nodes: readonly Node[]): number {
  const ofLab = readObservations<number>(nodes, SENT_BY_LAB, 0);
  return ofLab.reduce((rest, count) => rest - count, countSentMessages(nodes));
}
