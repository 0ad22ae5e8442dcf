/** Reads the inner state of the two-phase commit replicas and of the counters that gossip. */

import type { Node, Term } from "../../../../engine/kernel/index.ts";
import { countOf, type VectorClock } from "../../../../platform/foundation/shared-data/index.ts";
import type { GossipState } from "../model/by-gossip.ts";
import type { ProtocolName } from "../model/index.ts";
import type { ReplicaState } from "../model/replica-state.ts";
import type { TwoPhaseState } from "../model/two-phase-commit.ts";
import { officeAt } from "./box-offices.ts";

export interface CommitReading {
  /**
   * `collecting` and `committed` are a coordinator's, before and after its decision. A `prepared` participant has voted
   * yes and holds its lock.
   */
  readonly phase: "down" | "idle" | "collecting" | "committed" | "prepared";
  /** The node that coordinates its transaction; null without one. */
  readonly coordinator: number | null;
  /** The customers of that transaction. */
  readonly requests: readonly string[];
  /** The customers who have a seat. */
  readonly book: readonly string[];
}

export function coreAt<S extends Term>(node: Node, protocol: ProtocolName): S | undefined {
  return (officeAt(node, protocol) as ReplicaState<S> | undefined)?.core;
}

export function readCommit(node: Node): CommitReading {
  const ledger = coreAt<TwoPhaseState>(node, "two_phase_commit")?.ledger;
  const sale = ledger?.bound ?? ledger?.owed?.sale;
  const known = {
    coordinator: sale?.seller ?? null,
    requests: sale?.requests ?? [],
    book: ledger?.book ?? [],
  };
  if (ledger === undefined) return { ...known, phase: "down" };
  if (ledger.bound === null) return { ...known, phase: ledger.owed === null ? "idle" : "committed" };
  return { ...known, phase: ledger.bound.seller === node.index ? "collecting" : "prepared" };
}

/** The G-Counter on each node, with one entry for each node; null where the replica is down. */
export function readCounters(nodes: readonly Node[]): readonly (readonly number[] | null)[] {
  return nodes.map((node) => {
    const counts = coreAt<GossipState<VectorClock>>(node, "merged_counters")?.known;
    return counts === undefined ? null : nodes.map(({ name }) => countOf(counts, name));
  });
}
