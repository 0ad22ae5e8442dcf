/** Distributed supervision for observers. Every run loads it, so it imports neither the client API nor Raft. */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { NodeRecord, Placement } from "./placement.ts";
import { type Copy, DISTRIBUTED_SUPERVISOR, type SupervisionState } from "./supervision-state.ts";

/** A distributed supervisor as data for a screen and for checkers. */
export interface SupervisionView {
  readonly node: number;
  /** Session the cluster has granted; null: none. */
  readonly session: number | null;
  readonly hasLease: boolean;
  readonly leaseUntilUs: number;
  readonly isLogLeader: boolean;
  /** The agreed placements, as far as this node knows. */
  readonly children: readonly Placement[];
  readonly nodes: readonly NodeRecord[];
  /** The copies that run on this node. */
  readonly copies: readonly {
    readonly id: string;
    readonly epoch: number;
    readonly phase: Copy["phase"];
    readonly pid: Pid | null;
  }[];
}

/** The view of a distributed supervisor; undefined for any other process. Does not touch the run. */
export function readSupervision(process: Process): SupervisionView | undefined {
  const server = serverStateOf(process);
  if (server?.module !== DISTRIBUTED_SUPERVISOR) return undefined;
  const { node, granted, hasLease, leaseUntilUs, isLogLeader, placements, copies } =
    server.state as SupervisionState;
  const { nodes, children } = placements;
  return { node, session: granted, hasLease, leaseUntilUs, isLogLeader, nodes, children, copies };
}

/** By child id, as the newest placement that any node knows has it. */
export function readPlacedNodes(nodes: readonly Node[]): ReadonlyMap<string, number | null> {
  const newest = new Map<string, Placement>();
  for (const node of nodes) {
    const pid = node.up ? node.names.get(DISTRIBUTED_SUPERVISOR) : undefined;
    const process = pid && node.find(pid);
    for (const child of (process && readSupervision(process))?.children ?? [])
      if (child.epoch > (newest.get(child.id)?.epoch ?? -1)) newest.set(child.id, child);
  }
  return new Map(Array.from(newest, ([id, { node }]) => [id, node]));
}
