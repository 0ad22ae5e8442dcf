/** How much of the cluster is supervised, and what its coordination monitors have found. */

import type { Node } from "#beam/kernel/index.ts";
import { readSupervision, supervisorsOf } from "#beam/world/read-tree.ts";
import { COORDINATION_MONITOR, type MonitorState, type ProposalHealth } from "../../coordination/index.ts";
import { readServerState } from "../readings/team.ts";

export interface Census {
  readonly processes: number;
  /** Live processes that have no supervisor and are not linked to their spawner. */
  readonly orphans: readonly { readonly pid: string; readonly label: string }[];
}

export function readCensus(nodes: readonly Node[]): Census {
  const running = nodes.filter(({ up }) => up);
  return {
    processes: running.reduce(
      (sum, { slots }) => sum + slots.filter((process) => process !== undefined).length,
      0,
    ),
    orphans: running
      .flatMap((node) => node.slots.filter(readSupervision(node, supervisorsOf(node)).isOrphan))
      .map(({ pid, label }) => ({ pid: pid.toString(), label })),
  };
}

/** Newest first. A proposal in flight is shown as the leader's monitor has it, an ended one as the monitor that saw it end. */
export function readProposalHealth(nodes: readonly Node[]): readonly ProposalHealth[] {
  const rows = nodes.flatMap((node) => {
    const monitor = readServerState<MonitorState>(node, COORDINATION_MONITOR);
    return monitor?.proposals.filter(({ status }) => monitor.isLeader || status === "ended") ?? [];
  });
  return [...new Map(rows.map((row) => [row.id, row])).values()].sort((a, b) => b.number - a.number);
}
