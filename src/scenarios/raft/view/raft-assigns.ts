/** Assigns of the Raft picture: the servers on the two sides of a fault, the entries that tell its story, and who led when. */

import type { OutageWindow } from "#analysis/faults/fault.ts";
import type { ConsensusMembership, ConsensusServerRole } from "#worker/assigns/raft-log.ts";

/** Columns of log entries. */
export const LOG_COLUMNS = 11;

export interface RaftEntry {
  /** Null if a snapshot has replaced the entry. */
  readonly term: number | null;
  /** An entry is `committed` once any server knows it to be, and `unsafe` if a majority does not have it even so. */
  readonly state: "committed" | "uncommitted" | "unsafe";
  /** It changes the members, or the trainers' batch size. */
  readonly isChange: boolean;
}

export interface RaftServer {
  readonly name: string;
  /** A hung Raft process counts as paused. */
  readonly status: "up" | "paused" | "down";
  readonly role: ConsensusServerRole;
  readonly term: number;
  readonly membership: ConsensusMembership;
  /** It was a voter when the run began. */
  readonly isFounder: boolean;
  /** It is stopped, or outside the largest group of connected servers. */
  readonly isApart: boolean;
  readonly follows: string | null;
  readonly votedFor: string | null;
  /** The servers that its messages do not reach. */
  readonly cannotReach: readonly string[];
  /** How much of its election timeout has passed, from 0 to 1; null where none runs. */
  readonly timeoutShare: number | null;
  readonly lastIndex: number;
  /** By column; null where it has no entry. */
  readonly entries: readonly (RaftEntry | null)[];
  /** Its uncommitted entries: how many, and the term and the copies of the first. */
  readonly waiting: { readonly count: number; readonly term: number; readonly copies: number } | null;
  /** Uncommitted entries that it had at a fault or a repair, and has no longer. `copies` is how many there were. */
  readonly dropped: readonly {
    readonly index: number;
    readonly term: number;
    readonly copies: number;
    /** A leader of a later term had written an entry while it waited. */
    readonly wasOfOldTerm: boolean;
  }[];
  /** A crash in the window tore a write, and left a half-written record on its disk. */
  readonly hasTornWrite: boolean;
  /** The batch size of its trainer, which is 0 while it skips steps; null without a trainer. */
  readonly batchSize: number | null;
}

export interface Leadership {
  readonly leader: string;
  readonly term: number;
  readonly fromUs: number;
  readonly toUs: number;
}

export interface RaftData extends OutageWindow {
  readonly servers: readonly RaftServer[];
  /** The index of each column; null for a column that stands for entries left out. */
  readonly columns: readonly (number | null)[];
  readonly state: "committing" | "electing" | "lost";
  /** The leader that reaches a majority. */
  readonly leader: string | null;
  readonly term: number;
  readonly voters: number;
  readonly needed: number;
  /** A seeded bug makes the leader commit with one copy less than `needed`. */
  readonly hasSmallQuorum: boolean;
  /** The groups that the running servers form. */
  readonly groups: number;
  readonly committed: number;
  /** Those in the window, oldest first. */
  readonly leaderships: readonly Leadership[];
  /** The newest outage: who led when it began, and the entries that were committed before it and are new since. */
  readonly sinceOutage: {
    readonly leader: string | null;
    readonly term: number;
    readonly committedBefore: number;
    readonly committedSince: number;
  } | null;
  /** A committed entry that too few servers have. */
  readonly unsafe: { readonly index: number; readonly holders: readonly string[] } | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly raft: { readonly data: RaftData | null };
  }
}
