/** The state and configuration of a node's distributed supervisor. */

import type { Pid, Ref } from "#beam/kernel/index.ts";
import type { ClusterChild } from "./cluster-child.ts";
import { type NodeRecord, nodeOf, type PlacementState } from "./placement.ts";

/** Name of the server's module, and the name it is registered under on its node. */
export const DISTRIBUTED_SUPERVISOR = "distributed_supervisor";

/** Seeded bugs of this module, to show that the checkers find them. */
export const PLACEMENT_BUGS = [
  "placement_ignores_lease",
  "placement_takes_over_early",
  "placement_releases_running",
  "placement_keeps_epoch",
  "placement_keeps_fenced_copies",
  "placement_stops_with_normal",
] as const;

export type PlacementBug = (typeof PLACEMENT_BUGS)[number];

/** Times are µs of virtual time. */
export type SupervisionConfig = {
  /** How long a node may run copies after it has asked for a renewal that was granted. Longer than an election. */
  readonly leaseUs: number;
  /** How much longer other nodes wait before taking over. It covers the time to kill copies, and clock drift. */
  readonly graceUs: number;
  /** How often a lease is renewed and silent nodes are looked for. */
  readonly renewUs: number;
  /** Where in the state of the replicated machine the placements are, when that machine carries others as well. */
  readonly statePath: readonly string[];
  /**
   * Prefers availability to uniqueness. A node that the leader cannot reach for this long is declared lost at once, and a
   * node keeps its copies until it learns that. A child may then run twice during a partition, so whatever it writes to
   * must check the epoch. The lease only serves to find nodes that are connected but stuck, and is renewed at half time.
   */
  readonly failoverUs?: number;
  /**
   * For a log that starts from `initialPlacements`: a server that starts within this time of the cluster's start holds
   * the initial session, and runs its copies without waiting for a leader. Shorter than the first election.
   */
  readonly bootstrapUs?: number;
};

export const SUPERVISION_DEFAULTS: SupervisionConfig = {
  leaseUs: 3_000_000,
  graceUs: 500_000,
  renewUs: 500_000,
  statePath: [],
};

/** Why the configuration cannot be used; undefined when it can. */
export function supervisionRefusal({ leaseUs, graceUs, renewUs }: SupervisionConfig): string | undefined {
  if (!isCount(renewUs)) return "renewUs: a whole number of µs from 1";
  if (!isCount(leaseUs) || leaseUs < 2 * renewUs) return "leaseUs: at least two renewals long";
  return isCount(graceUs) ? undefined : "graceUs: a whole number of µs from 1";
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 1;
}

/**
 * A copy of a child on this node. There is one per child, from the start request until its exit is confirmed.
 *
 * `starting`: the keeper is starting it. `stopping`: it has been told to stop. `finished`, `failed`: it has exited and will not
 * be restarted here; this is being reported to the cluster.
 */
export type Copy = {
  readonly id: string;
  readonly epoch: number;
  readonly spec: ClusterChild;
  readonly phase: "starting" | "running" | "stopping" | "finished" | "failed";
  readonly pid: Pid | null;
  readonly ref: Ref | null;
  /** Times of its crashes that still count, newest first. */
  readonly restartsUs: readonly number[];
};

/** A node's record as the leader has seen it last, and when. */
export type Watched = { readonly record: NodeRecord; readonly sinceUs: number };

export type SupervisionState = {
  readonly config: SupervisionConfig;
  readonly defects: readonly PlacementBug[];
  readonly node: number;
  /** The log session and sequence number of this server's commands. */
  readonly session: string;
  readonly sequence: number;
  /** The session of this node that the cluster has granted; null: none. */
  readonly granted: number | null;
  readonly leaseUntilUs: number;
  readonly hasLease: boolean;
  readonly placements: PlacementState;
  readonly isLogLeader: boolean;
  readonly watched: readonly Watched[];
  /** With `failoverUs`: since when the leader has had no connection to a node. */
  readonly unreachable?: { readonly [node: number]: number };
  readonly copies: readonly Copy[];
  readonly consensus: Ref | null;
  readonly beatDueUs: number;
  readonly timer: Ref | null;
  readonly timerDueUs: number;
};

/** Whether this node is to run a copy of the child with this id in this epoch, now. */
export function isWanted(
  state: SupervisionState,
  { id, epoch }: { readonly id: string; readonly epoch: number },
): boolean {
  return wantedOf(state).some((child) => child.id === id && child.epoch === epoch);
}

/** Whether this node may run copies now. */
export function mayRunCopies({ hasLease, granted, config }: SupervisionState): boolean {
  return hasLease || (config.failoverUs !== undefined && granted !== null);
}

/** The placements this node is to carry out now. */
export function wantedOf(state: SupervisionState): PlacementState["children"] {
  if (!mayRunCopies(state)) return [];
  return ownOf(state).filter(({ status }) => status === "placed");
}

/** The children on this node in its present session. */
export function ownOf({ placements, node, granted }: SupervisionState): PlacementState["children"] {
  return placements.children.filter((child) => child.node === node && child.session === granted);
}

/** Updates the leader's liveness records of the nodes from the placements at `nowUs`. */
export function watchedOf(state: SupervisionState, nowUs: number): readonly Watched[] {
  return state.placements.nodes.map((record) => {
    const known = state.watched.find((watched) => watched.record.node === record.node);
    const isSame = known?.record.session === record.session && known.record.renewals === record.renewals;
    return known !== undefined && isSame ? { record, sinceUs: known.sinceUs } : { record, sinceUs: nowUs };
  });
}

/** Whether the cluster still has the session this node was granted. */
export function isGrantedStill({ placements, node, granted }: SupervisionState): boolean {
  const record = nodeOf(placements, node);
  return record?.isUp === true && record.session === granted;
}
