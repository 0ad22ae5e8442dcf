/** Reads a replica's inner state, and the counters that gossip. */

import type { Node, Term } from "#beam/kernel/index.ts";
import { countOf, type VectorClock } from "#foundation/shared-data/index.ts";
import type { GossipState } from "../model/by-gossip.ts";
import type { ProtocolName } from "../model/index.ts";
import type { ReplicaState } from "../model/replica-state.ts";
import { officeAt } from "./box-offices.ts";

export function coreAt<S extends Term>(node: Node, protocol: ProtocolName): S | undefined {
  return (officeAt(node, protocol) as ReplicaState<S> | undefined)?.core;
}

/** The G-Counter on each node, with one entry for each node; null where the replica is down. */
export function readCounters(nodes: readonly Node[]): readonly (readonly number[] | null)[] {
  return nodes.map((node) => {
    const counts = coreAt<GossipState<VectorClock>>(node, "merged_counters")?.known;
    return counts === undefined ? null : nodes.map(({ name }) => countOf(counts, name));
  });
}
