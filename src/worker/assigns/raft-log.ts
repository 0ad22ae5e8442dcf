/** What the Consensus page and the Raft scenarios share: the roles of servers, the terms, and the votes of an election. */

export type ConsensusServerRole = "leader" | "candidate" | "pre_candidate" | "follower" | "unknown";
export type ConsensusMembership = "voter" | "outgoing" | "learner" | "none";

/** What a scenario adds to the assigns of the Consensus page, by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be merged.
export interface ConsensusExtras {}

export interface ConsensusTerm {
  readonly term: number;
  /** Null: nobody won. */
  readonly leader: string | null;
  readonly candidates: readonly string[];
  readonly electedUs: number | null;
  /** When it ceased to lead, as far as known; null: it still leads, or nobody did. */
  readonly untilUs: number | null;
  /** How long the winner had heard no heartbeat, in µs; null when nobody won. */
  readonly waitedUs: number | null;
}

/** An attempt to become leader. */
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
