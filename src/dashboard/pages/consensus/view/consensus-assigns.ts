/** The assigns of the Consensus page: the Raft log folded into a few wide columns, and what the latest faults did to it. */

import type { Fault } from "#analysis/faults/fault.ts";
import type {
  ConsensusElection,
  ConsensusExtras,
  ConsensusMembership,
  ConsensusServerRole,
  ConsensusTerm,
} from "#worker/assigns/raft-log.ts";
import type { Action } from "#worker/protocol.ts";

/** Consecutive entries of the leader's log. They are all committed, or none is. */
export interface LogColumn {
  readonly from: number;
  readonly to: number;
  /** Null if they are of several terms. */
  readonly term: number | null;
  readonly label: string;
  readonly isFolded: boolean;
  readonly isCommitted: boolean;
  /** The id of the proposal that it opens or decides. */
  readonly proposal: string | null;
}

/** Entries of a server that are not in the leader's log. */
export interface StaleEntries {
  readonly from: number;
  readonly count: number;
  readonly mayBeMore: boolean;
  readonly isOverwritten: boolean;
}

export interface LogServer {
  readonly name: string;
  readonly status:
    | "leader"
    | "follower"
    | "candidate"
    | "crashed"
    | "paused"
    | "stopped"
    | "hung"
    | "cut off";
  /** Its log equals the leader's up to this index. */
  readonly matchIndex: number;
  readonly stale: StaleEntries | null;
}

/** A vote that was open when the leader failed. */
export interface InterruptedVote {
  readonly id: string;
  readonly outcome: "open" | "accepted" | "rejected" | "undecided";
}

/** The visitor's newest proposal. It is `waiting` until the log has committed it. */
export type OwnProposal =
  | { readonly state: "waiting" }
  | { readonly state: "refused"; readonly reason: string }
  | {
      readonly state: InterruptedVote["outcome"];
      readonly id: string;
      /** Its entry was written by the leader that the fault brought in. */
      readonly isOfNewLeader: boolean;
    };

/** Faults that overlap, or one fault with several elections. Nothing shows which election followed from what. */
export interface LogOverlap {
  /** Oldest first. */
  readonly faults: readonly Pick<Fault, "label" | "fromUs" | "toUs">[];
  /** All since the first of the faults, oldest first. */
  readonly elections: readonly { readonly leader: string; readonly atUs: number }[];
}

/** It is about the newest fault. With an `overlap`, its `election` is the newest, which may have come before that fault. */
export interface LogStory {
  readonly overlap: LogOverlap | null;
  readonly atUs: number;
  readonly effect: Fault["effect"];
  readonly nodes: readonly string[];
  readonly linkCount: number;
  readonly isOver: boolean;
  /** The leader at that time, if the fault has cost it its majority. */
  readonly lostLeader: string | null;
  readonly election: {
    readonly leader: string;
    readonly afterUs: number;
    readonly event: string;
    readonly firstIndex: number;
    /** False only with a seeded bug or a lost disk. */
    readonly hasAllCommitted: boolean;
  } | null;
  readonly vote: InterruptedVote | null;
}

export interface DecisionLog {
  readonly columns: readonly LogColumn[];
  readonly servers: readonly LogServer[];
  /** All nodes of the cluster. A large one has more of them than `servers`. */
  readonly nodes: readonly string[];
  /** The one that can commit. */
  readonly leader: string | null;
  readonly quorum: {
    readonly reached: number;
    readonly needed: number;
    readonly voters: number;
    readonly isLost: boolean;
  };
  /** How many voters have the first entry that is not committed. */
  readonly pendingCopies: number | null;
  /** The proposal whose entries stand out. */
  readonly followed: string | null;
  /** Whether a proposal still awaits its first ballot. */
  readonly hasOpenVote: boolean;
  /** A proposal that the agents would vote on, and the time that it usually needs to reach the followers. */
  readonly suggestion: { readonly action: Action; readonly delayUs: number } | null;
  readonly hasCut: boolean;
  readonly story: LogStory | null;
  readonly own: OwnProposal | null;
}

/** The indexes on one page of the list of entries. */
export const LISTED_ENTRIES = 50;

export interface ListedEntry {
  readonly index: number;
  readonly term: number;
  readonly text: string;
  /** The servers that have it, in their log or in a snapshot. */
  readonly holders: readonly string[];
  readonly isCommitted: boolean;
  /** When a server first knew it to be committed; null if that is not known. */
  readonly committedUs: number | null;
  /** The leader has another entry at its index. */
  readonly isConflicting: boolean;
}

/** A server that is not running has the role `unknown`, and is read from its disk. */
export interface ListedServer {
  readonly name: string;
  readonly role: ConsensusServerRole;
  readonly membership: ConsensusMembership;
  readonly term: number;
  readonly votedFor: string | null;
  readonly snapshotIndex: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** Requests of local clients that wait for an answer. */
  readonly waiting: number;
  /** What the leader knows of it; null for the leader itself, and without a leader. */
  readonly progress: {
    readonly match: number;
    readonly next: number;
    readonly mode: "probe" | "replicate" | "snapshot";
    readonly isPaused: boolean;
    /** Appends that are not answered yet. */
    readonly inFlight: number;
  } | null;
}

export interface LogLists {
  /** Those with an index from `from` to `to`, newest first. */
  readonly entries: readonly ListedEntry[];
  readonly from: number;
  readonly to: number;
  /** The lowest and the highest index that any server still has an entry for. */
  readonly first: number;
  readonly last: number;
  /** Newest first. */
  readonly terms: readonly ConsensusTerm[];
  readonly election: ConsensusElection | null;
  readonly servers: readonly ListedServer[];
  readonly configuration: string;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /**
     * Parameters: `proposal` (the id or number of the one to follow), `list` ("all" for the lists), `to` (the highest index
     * listed) and `term` (whose election is listed). Without the last two, the newest are listed.
     */
    readonly "decision-log": {
      readonly log: DecisionLog | null;
      readonly lists?: LogLists;
    } & ConsensusExtras;
  }
}
