/** What Measure offers of the voting scenarios: the cost of a decision. Nodes trace only their newest votes, so these are no totals. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { RunResult } from "../../../engine/world/run-result.ts";
import { costsOf, readSessions } from "../../../platform/cluster/index.ts";

export function voteResults(nodes: readonly Node[]): readonly RunResult[] {
  const { decisionMs, messages, fanIn } = costsOf(readSessions(nodes));
  const cost = (name: string, what: string, unit: string, value: number | null): RunResult => ({
    id: `votes/${name}`,
    title: `${what}, median of recent votes`,
    unit,
    kind: "final",
    better: "lower",
    value,
  });
  return [
    cost("decision_time", "Time to decide", "ms", decisionMs),
    cost("messages", "Messages", "", messages),
    cost("fan_in", "Messages to the busiest receiver", "", fanIn),
  ];
}
