/** The assigns of the Consensus page: the Raft log folded into a few wide columns, and what the latest fault did to it. */

import type { Fault } from "../../../analysis/faults/fault.ts";
import type { Action } from "../../../host/protocol.ts";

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

export interface LogStory {
  readonly effect: Fault["effect"];
  readonly nodes: readonly string[];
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
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** The parameter `proposal` has the id or number of the one to follow. */
    readonly "decision-log": { readonly log: DecisionLog | null };
  }
}
