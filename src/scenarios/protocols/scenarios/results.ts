/**
 * The results that a sweep can compare in the voting scenarios: the cost of a decision. Nodes keep only recent votes, so these are
 * medians.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import { costsOf, readSessions } from "#mabeam/platform/index.ts";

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
