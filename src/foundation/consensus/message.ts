/**
 * Messages between the servers of one cluster. Every message names its sender and carries the sender's term, except
 * that a pre-vote and the grant of one carry the term that is being tried.
 */

import type { LogEntry, Snapshot } from "./entry.ts";

/** `pre_vote` asks whether a vote would be granted, and changes nothing (dissertation §9.6). */
export type VoteRequest = {
  readonly kind: "request_vote" | "pre_vote";
  readonly from: number;
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The campaign is a leadership transfer, so servers answer even if they have recently heard from the leader. */
  readonly isTransfer?: true;
};

export type VoteReply = {
  readonly kind: "vote_reply";
  readonly from: number;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly granted: boolean;
};

/** AppendEntries: `append` with entries, `heartbeat` without (§5.2, §5.3). */
export type AppendRequest = {
  readonly kind: "append" | "heartbeat";
  readonly from: number;
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly LogEntry[];
  readonly commitIndex: number;
  /** The leader's clock at sending. The reply echoes it. */
  readonly sentUs: number;
};

/**
 * Answers appends, heartbeats and snapshots. `accepted`: the logs agree up to `index`. Refused: they do not agree at `index` (the request's prevIndex); they may
 * agree up to (`hintIndex`, `hintTerm`).
 */
export type AppendReply = {
  readonly kind: "append_reply";
  readonly from: number;
  readonly term: number;
  readonly accepted: boolean;
  readonly index: number;
  readonly hintIndex: number;
  readonly hintTerm: number;
  /** The request's `sentUs`. It tells the leader that this server still followed it at that time. */
  readonly echoUs: number;
  /** This server's clock when it replied. */
  readonly clockUs: number;
};

/** InstallSnapshot, whole in one message (§7): what this server needs next is no longer in the leader's log. */
export type SnapshotRequest = {
  readonly kind: "snapshot";
  readonly from: number;
  readonly term: number;
  readonly snapshot: Snapshot;
  readonly sentUs: number;
};

/** The leader hands over: campaign now (dissertation §3.10). */
export type TimeoutNow = { readonly kind: "timeout_now"; readonly from: number; readonly term: number };

export type RaftMessage =
  VoteRequest | VoteReply | AppendRequest | AppendReply | SnapshotRequest | TimeoutNow;

export type Envelope = { readonly to: number; readonly message: RaftMessage };
