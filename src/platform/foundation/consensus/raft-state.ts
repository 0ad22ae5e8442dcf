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

import { assert } from "../../../engine/base/index.ts";
import type { Configuration, ConfigurationAt, Snapshot } from "./entry.ts";
import type { ClockReading } from "./lease.ts";
import { EMPTY_LOG, type RaftLog } from "./log.ts";
import {
  completeConfig,
  type RaftConfig,
  type RaftDefect,
  type RaftOptions,
  refusalOf,
} from "./raft-config.ts";
import type { PendingRead } from "./reading.ts";

export type Durable = {
  readonly term: number;
  readonly votedFor: number | null;
  readonly log: RaftLog;
  /** Stands for all entries before the log, and perhaps for some in it. Null: the log begins with entry 1. */
  readonly snapshot: Snapshot | null;
};

/** Entries up to `index` had been durable here and are gone: a damaged disk. `term` is that of the server then. */
export type Loss = { readonly index: number; readonly term: number };

/** How far a leader knows one follower to be. */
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
  /** The highest commit index that was sent to it and that it could use. */
  readonly commitSent: number;
  readonly heardUs: number;
  /** Newest moment, by the leader's clock, since which it is known to have followed; −1: none yet. */
  readonly followedUs: number;
  /** An earlier look at its clock. */
  readonly clock: ClockReading | null;
  /** Its clock was found to run at another rate: until then the lease does not count on it. */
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
      /** Reads that wait until a quorum has followed, oldest first. */
      readonly reads: readonly PendingRead[];
      /** It has offered to hand over in this term, so others may have voted although they heard it. */
      readonly hasOffered: boolean;
      /** Leadership is being handed over; no proposals are taken meanwhile. */
      readonly transfer?: { readonly to: number; readonly untilUs: number };
    };

export type RaftState = {
  readonly config: RaftConfig;
  readonly durable: Durable;
  /** In force: the newest in the log. */
  readonly configuration: Configuration;
  /** The entry that brought it; 0: the start of the cluster. */
  readonly configurationIndex: number;
  readonly role: Role;
  readonly commitIndex: number;
  /** Entries up to here have been handed out to be applied. */
  readonly appliedIndex: number;
  /** Drawn anew for each term and campaign (§5.2). */
  readonly electionTimeoutUs: number;
  readonly electionDeadlineUs: number;
  /** When a leader was last heard from, or led here; the start of this server before that. */
  readonly leaderSeenUs: number;
  /** Until then it votes for nobody: a leader that it has answered, maybe before a restart, counts on that (§6). */
  readonly boundUntilUs: number;
  /** What the disk has lost. The server neither votes nor stands for election until a leader has brought it back. */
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

export function hasDefect(config: RaftConfig, defect: RaftDefect): boolean {
  return config.defects.length > 0 && config.defects.includes(defect);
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
