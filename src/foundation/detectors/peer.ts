/**
 * One monitored peer: its last heartbeat, and whether it is suspected.
 *
 * A heartbeat carries its sender's incarnation (node and server) and a sequence number. Duplicate and reordered heartbeats are
 * ignored, since they would distort the interval estimate.
 */

import { unreachable } from "#beam/base/index.ts";
import type { DetectorPolicy } from "./detector.ts";
import { FIXED_DETECTOR, type FixedArrivals } from "./fixed-detector.ts";
import { PHI_DETECTOR, type PhiArrivals } from "./phi-detector.ts";

/** Number of a heartbeat, most significant part first: incarnation of the node, serial of the server, sequence. */
export type HeartbeatNumber = readonly [incarnation: number, server: number, sequence: number];

export type Peer = {
  readonly node: number;
  /** The newest accepted heartbeat; zeros before the first. */
  readonly newest: HeartbeatNumber;
  /** Number of accepted heartbeats. */
  readonly heartbeats: number;
  readonly heardUs: number;
  readonly arrivals: Arrivals;
  /** When the peer was last evaluated, and its suspicion level then. */
  readonly judgedUs: number;
  readonly level: number;
  readonly isSuspected: boolean;
};

/** Seeded bugs of this module, to show that the checkers find them. */
export const DETECTOR_BUGS = [
  "detector_counts_old_heartbeats",
  "detector_never_trusts_again",
  "detector_level_sticks",
] as const;

export type DetectorBug = (typeof DETECTOR_BUGS)[number];

export function newPeer(node: number, policy: DetectorPolicy, nowUs: number): Peer {
  const arrivals = beginArrivals(policy, nowUs);
  return {
    node,
    newest: [0, 0, 0],
    heartbeats: 0,
    heardUs: nowUs,
    arrivals,
    judgedUs: nowUs,
    level: 0,
    isSuspected: false,
  };
}

export function isNewer(a: HeartbeatNumber, b: HeartbeatNumber): boolean {
  if (a[0] !== b[0]) return a[0] > b[0];
  return a[1] !== b[1] ? a[1] > b[1] : a[2] > b[2];
}

/** The inputs of an evaluation: the policy, the time, and the seeded bugs. */
export type Judging = {
  readonly policy: DetectorPolicy;
  readonly nowUs: number;
  readonly defects: readonly DetectorBug[];
};

/** Records a heartbeat. Returns the same peer if the heartbeat is ignored. */
export function peerHeard(peer: Peer, number: HeartbeatNumber, judging: Judging): Peer {
  const { policy, nowUs, defects } = judging;
  if (!isNewer(number, peer.newest) && !defects.includes("detector_counts_old_heartbeats")) return peer;
  const arrivals = heard(policy, peer.arrivals, nowUs);
  const counted = { ...peer, newest: number, heartbeats: peer.heartbeats + 1, heardUs: nowUs, arrivals };
  if (defects.includes("detector_level_sticks")) return counted;
  return peerJudged(counted, judging);
}

/** Re-evaluates the peer's suspicion level at the current time. */
export function peerJudged(peer: Peer, { policy, nowUs, defects }: Judging): Peer {
  const level = suspicionLevel(policy, peer.arrivals, nowUs);
  const isStuck = peer.isSuspected && defects.includes("detector_never_trusts_again");
  return { ...peer, judgedUs: nowUs, level, isSuspected: level >= 1 || isStuck };
}

// Dispatches to a failure detector by policy kind, for the server and its checkers.

/** What is remembered of one peer, tagged with the kind of detector that can read it. */
export type Arrivals =
  { readonly kind: "fixed"; readonly of: FixedArrivals } | { readonly kind: "phi"; readonly of: PhiArrivals };

/** Begins to watch a peer as if it had been heard now. */
export function beginArrivals(policy: DetectorPolicy, nowUs: number): Arrivals {
  switch (policy.kind) {
    case "fixed":
      return { kind: "fixed", of: FIXED_DETECTOR.begin(policy, nowUs) };
    case "phi":
      return { kind: "phi", of: PHI_DETECTOR.begin(policy, nowUs) };
    default:
      return unreachable(policy);
  }
}

/** With one more heartbeat. */
export function heard(policy: DetectorPolicy, arrivals: Arrivals, nowUs: number): Arrivals {
  if (policy.kind === "fixed" && arrivals.kind === "fixed")
    return { kind: "fixed", of: FIXED_DETECTOR.heard(policy, arrivals.of, nowUs) };
  if (policy.kind === "phi" && arrivals.kind === "phi")
    return { kind: "phi", of: PHI_DETECTOR.heard(policy, arrivals.of, nowUs) };
  return beginArrivals(policy, nowUs);
}

/** How suspicious the silence until `nowUs` is: 1 or more is suspected. */
export function suspicionLevel(policy: DetectorPolicy, arrivals: Arrivals, nowUs: number): number {
  if (policy.kind === "fixed" && arrivals.kind === "fixed")
    return FIXED_DETECTOR.level(policy, arrivals.of, nowUs);
  if (policy.kind === "phi" && arrivals.kind === "phi") return PHI_DETECTOR.level(policy, arrivals.of, nowUs);
  return 0;
}
