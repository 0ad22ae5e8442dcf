/**
 * The state of one Raft server: plain immutable data.
 *
 * `durable` is what has to survive a crash (Raft paper, figure 2); everything else is rebuilt after one. What only
 * one role needs is in `role`, so that it cannot be read in another.
 *
 * Invariants
 * - appliedIndex ≤ commitIndex ≤ last index of the log.
 * - A leader has `progress` for every other member of the configuration in force.
 */

import { assert } from "#beam/base/index.ts";
import type { Configuration, ConfigurationAt, Snapshot } from "./entry.ts";
import type { ClockReading } from "./lease.ts";
import { EMPTY_LOG, type RaftLog } from "./log.ts";
import { completeConfig, type RaftBug, type RaftConfig, type RaftOptions, refusalOf } from "./raft-config.ts";
import type { PendingRead } from "./reading.ts";

export type Durable = {
  readonly term: number;
  readonly votedFor: number | null;
  readonly log: RaftLog;
  /** Covers all entries before the log, and perhaps some in it. Null if the log starts at entry 1. */
  readonly snapshot: Snapshot | null;
};

/** Entries up to `index` were durable here but were lost to disk damage. `term` is the server's term at the time. */
export type Loss = { readonly index: number; readonly term: number };

/** The leader's record of one follower's replication progress. */
export type Progress = {
  readonly peer: number;
  /** The logs agree up to here. */
  readonly matchIndex: number;
  /** First entry to send next. */
  readonly nextIndex: number;
  /**
   * `probe`: looking for where the logs agree, one append at a time. `snapshot`: a snapshot is under way to it.
   * `replicate`: sending without waiting.
   */
  readonly mode: "probe" | "snapshot" | "replicate";
  /** A probe or snapshot is out; only heartbeats go until it is answered. */
  readonly isPaused: boolean;
  /** Last index of each append that is not answered, oldest first. */
  readonly inFlight: readonly number[];
  /** The highest commit index sent to the follower, capped at the entries that it could have. */
  readonly commitSent: number;
  readonly heardUs: number;
  /** The latest time, on the leader's clock, at which the server is known to have followed it; −1 if none yet. */
  readonly followedUs: number;
  /** The baseline reading of the follower's clock, for drift detection. */
  readonly clock: ClockReading | null;
  /** After drift is detected, the follower does not count towards the lease until this time. */
  readonly distrustedUntilUs: number;
};

export type Ballot = { readonly from: number; readonly granted: boolean };

export type Role =
  | { readonly kind: "follower"; readonly leader: number | null }
  | {
      readonly kind: "pre_candidate" | "candidate";
      readonly ballots: readonly Ballot[];
      readonly startedUs: number;
    }
  | {
      readonly kind: "leader";
      readonly progress: readonly Progress[];
      readonly heartbeatDueUs: number;
      /** First entry of its term. */
      readonly startIndex: number;
      /** Reads waiting for a quorum to confirm the leadership, oldest first. */
      readonly reads: readonly PendingRead[];
      /** It has started a leadership transfer in this term, so followers may have voted despite hearing from it. */
      readonly hasOffered: boolean;
      /** Leadership is being handed over; no proposals are taken meanwhile. */
      readonly transfer?: { readonly to: number; readonly untilUs: number };
    };

export type RaftState = {
  readonly config: RaftConfig;
  readonly durable: Durable;
  /** The configuration in effect, which is the newest in the log. */
  readonly configuration: Configuration;
  /** Index of that configuration's entry; 0 for the initial configuration. */
  readonly configurationIndex: number;
  readonly role: Role;
  readonly commitIndex: number;
  /** Entries up to here have been handed out to be applied. */
  readonly appliedIndex: number;
  /** Drawn anew for each term and campaign (§5.2). */
  readonly electionTimeoutUs: number;
  readonly electionDeadlineUs: number;
  /** When this server last heard from a leader or was the leader. Initially, its start time. */
  readonly leaderSeenUs: number;
  /** The server grants no vote until this time. A leader that it has answered, perhaps before a restart, relies on that (§6). */
  readonly boundUntilUs: number;
  /** Entries lost from disk. The server neither votes nor campaigns until a leader has restored them. */
  readonly loss?: Loss;
};

/** A server that has never run: term 0, empty log. It does nothing until it is started by `restart`. */
export function createRaft(options: RaftOptions): RaftState {
  const config = completeConfig(options);
  const refusal = refusalOf(config);
  assert(refusal === undefined, `raft configuration refused: ${refusal}`);
  return {
    config,
    durable: { term: 0, votedFor: null, log: EMPTY_LOG, snapshot: null },
    configuration: initialConfiguration(config),
    configurationIndex: 0,
    role: { kind: "follower", leader: null },
    commitIndex: 0,
    appliedIndex: 0,
    electionTimeoutUs: config.electionTimeoutMinUs,
    electionDeadlineUs: Number.POSITIVE_INFINITY,
    leaderSeenUs: 0,
    boundUntilUs: 0,
  };
}

function initialConfiguration(config: RaftConfig): Configuration {
  return { voters: config.members, outgoing: [], learners: config.learners ?? [] };
}

/** The configuration in force before the first entry of the log. */
export function configurationBefore({ config, durable }: RaftState): ConfigurationAt {
  const { configuration = initialConfiguration(config), configurationIndex = 0 } = durable.snapshot ?? {};
  return { configuration, configurationIndex };
}

export function hasDefect(config: RaftConfig, seededBug: RaftBug): boolean {
  return config.defects.length > 0 && config.defects.includes(seededBug);
}

/** Who leads as far as this server knows. */
export function leaderOf(state: RaftState): number | null {
  if (state.role.kind === "leader") return state.config.id;
  return state.role.kind === "follower" ? state.role.leader : null;
}

/** When the server has to be ticked next. */
export function nextTickUs(state: RaftState): number {
  return state.role.kind === "leader" ? state.role.heartbeatDueUs : state.electionDeadlineUs;
}
