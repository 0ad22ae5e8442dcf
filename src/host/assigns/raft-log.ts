/**
 * Assigns of the consensus page: the Raft servers as lanes on one axis of log indexes, which side has a quorum, the leader of
 * each term, and the last election.
 *
 * Index and term identify an entry, so a lane is a list of kinds and terms. It is sent as text in chunks of CONSENSUS_CHUNK
 * indexes, so that a playing run sends only the chunk that grows.
 */

import type { VariableRow } from "./platform.ts";
import type { NodeStatus } from "./views.ts";

/** Indexes of a chunk; chunk k holds the indexes from k · CONSENSUS_CHUNK + 1 on. */
export const CONSENSUS_CHUNK = 16;

/** A cell is this letter followed by the term. An empty cell means that the server has no entry at that index. */
export const CONSENSUS_LETTER = { noop: "n", command: "c", configuration: "g", expiry: "x" } as const;

export type ConsensusEntryKind = keyof typeof CONSENSUS_LETTER;
export type ConsensusServerRole = "leader" | "candidate" | "pre_candidate" | "follower" | "unknown";
export type ConsensusMembership = "voter" | "outgoing" | "learner" | "none";

/**
 * Parameters: `count` (indexes there is room for), `from` (first index shown; 0 or missing: the newest), `entry`
 * ("41.3": index and term of the entry asked about), `table` (whether the entries in the window are wanted as rows).
 */
export interface ReplicationAssigns {
  /** Whether there is a replicated log. True early in the run, before that is known. */
  readonly hasConsensus: boolean;
  /** Whether a running server can accept the actions `campaign`, `transfer_leadership` and `align_timers`. */
  readonly canOrder: boolean;
  readonly order: readonly string[];
  readonly servers: Readonly<Record<string, ConsensusServer>>;
  /** The visible indexes, inclusive. `last` is the highest index on any server, and `committed` the highest known to be committed. */
  readonly window: {
    readonly from: number;
    readonly to: number;
    readonly last: number;
    readonly committed: number;
  };
  /** The active leader with the highest term. `reference` is the server whose log the others are compared with. */
  readonly leader: string | null;
  readonly term: number;
  readonly reference: string | null;
  readonly configuration: ConsensusConfiguration | null;
  readonly sides: readonly ConsensusSide[];
  /** Why nothing can be committed now; null when something can. */
  readonly why: string | null;
  /** The cluster's status in one sentence. */
  readonly standing: string;
  /** The last thing that happened to the cluster. */
  readonly news: ConsensusNews | null;
  /** Oldest first. */
  readonly terms: readonly ConsensusTerm[];
  readonly election: ConsensusElection | null;
  readonly entry: ConsensusEntry | null;
  /** Newest first; null unless asked for. */
  readonly rows: readonly ConsensusEntry[] | null;
  readonly variables: readonly ConsensusVariable[];
  /** The links that are cut, such as "n1-n2". */
  readonly cuts: readonly string[];
}

/** What is needed to propose a value. */
export type ConsensusVariable = Pick<
  VariableRow,
  "name" | "type" | "value" | "bounds" | "min" | "max" | "choices"
>;

export interface ConsensusServer {
  readonly id: string;
  readonly status: NodeStatus;
  readonly role: ConsensusServerRole;
  readonly membership: ConsensusMembership;
  readonly term: number;
  readonly votedFor: string | null;
  /** The leader that it follows; null if it knows none. */
  readonly follows: string | null;
  /** The last index removed by log compaction; 0 if none. */
  readonly baseIndex: number;
  readonly snapshotIndex: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** When it will campaign unless it hears a leader, or as leader sends the next heartbeat; null: no timer. */
  readonly dueUs: number | null;
  /** The full duration of that timer. */
  readonly spanUs: number;
  /** By number of the chunk; cells of a chunk are separated by commas. */
  readonly cells: Readonly<Record<string, string>>;
  /** The leader's replication progress for this server; null for the leader itself and if there is no leader. */
  readonly progress: ConsensusProgress | null;
  /** True if the server is not running and this data was read from its disk. */
  readonly isFromDisk: boolean;
  /** Requests of local clients that wait for an answer. */
  readonly waiting: number;
}

export interface ConsensusProgress {
  readonly match: number;
  readonly next: number;
  readonly mode: "probe" | "replicate" | "snapshot";
  readonly isPaused: boolean;
  /** Appends that are not answered yet. */
  readonly inFlight: number;
}

export interface ConsensusConfiguration {
  /** The index of the entry that introduced it; 0 for the initial configuration. */
  readonly index: number;
  readonly voters: readonly string[];
  /** Non-empty only during joint consensus. */
  readonly outgoing: readonly string[];
  readonly learners: readonly string[];
  readonly text: string;
}

/** Servers that reach each other. */
export interface ConsensusSide {
  readonly nodes: readonly string[];
  readonly hasQuorum: boolean;
  /** "Majority side", "Minority side", "All together" … */
  readonly title: string;
  readonly text: string;
}

export interface ConsensusNews {
  readonly atUs: number;
  readonly text: string;
  /** Event id; null for an intervention. */
  readonly event: string | null;
}

export interface ConsensusTerm {
  readonly term: number;
  /** Null: nobody won. */
  readonly leader: string | null;
  readonly candidates: readonly string[];
  /** When the first server began to request votes. */
  readonly startedUs: number;
  readonly electedUs: number | null;
  /** When it ceased to lead, as far as known; null: it still leads, or nobody did. */
  readonly untilUs: number | null;
  /** How long the winner had heard no heartbeat, in µs; null when nobody won. */
  readonly waitedUs: number | null;
}

/** The newest attempt to become leader. */
export interface ConsensusElection {
  readonly term: number;
  readonly startedUs: number;
  readonly winner: string | null;
  readonly title: string;
  /** Oldest first; at most a few. */
  readonly rounds: readonly ConsensusRound[];
}

export interface ConsensusRound {
  readonly candidate: string;
  readonly kind: "pre_vote" | "vote";
  /** The term for which votes are requested. */
  readonly term: number;
  readonly atUs: number;
  /** One for every other voter, and the candidate's own. */
  readonly ballots: readonly ConsensusBallot[];
}

export interface ConsensusBallot {
  readonly from: string;
  readonly answer: "granted" | "refused" | "none";
  /** The reason for the vote, as far as it can be inferred from the messages. */
  readonly why: string;
}

export interface ConsensusEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: ConsensusEntryKind;
  /** A description of the entry's content. */
  readonly text: string;
  /** Servers that have it. */
  readonly holders: readonly string[];
  readonly isCommitted: boolean;
  /** When a server first knew it to be committed; null: not yet, or longer ago than is kept. */
  readonly committedUs: number | null;
  /** Another entry is committed at this index, or is in the leader's log there. */
  readonly isConflicting: boolean;
}

declare module "./views.ts" {
  interface AssignsByView {
    readonly consensus: ReplicationAssigns;
  }
}
