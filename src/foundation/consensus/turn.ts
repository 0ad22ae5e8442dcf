/**
 * One Raft step in progress: a mutable draft of the next state, and its effects.
 *
 * Disk writes are derived by comparing the durable state before and after, so no protocol rule can forget to persist.
 */

import { draftOf, type RaftDraft } from "./draft.ts";
import type { LogEntry, Snapshot } from "./entry.ts";
import {
  appendEntries,
  entriesFrom,
  lastIndexOf,
  lastTermOf,
  type RaftLog,
  termAt,
  truncateFrom,
} from "./log.ts";
import type { Envelope, RaftMessage } from "./message.ts";
import { configurationAt } from "./quorum.ts";
import { configurationBefore, hasDefect, type Loss, type RaftState } from "./raft-state.ts";
import type { ReadyRead } from "./reading.ts";

/** The time of a step and one uniform 32-bit random number, passed in so that the core stays pure. */
export type Moment = {
  readonly nowUs: number;
  readonly random: number;
  /**
   * The term and the last entry that are durable, if the writes of this step will not be. Only a sole voter needs it: any other
   * quorum includes a reply to a message, which left after the writes were durable.
   */
  readonly synced?: { readonly term: number; readonly index: number } | undefined;
};

export type IndexRange = readonly [from: number, to: number];

/** What has to be on disk before any message of the step leaves. */
export type Writes = {
  readonly meta: { readonly term: number; readonly votedFor: number | null } | undefined;
  readonly snapshot: Snapshot | undefined;
  /** First and last index truncated from the end of the log, including entries that new ones replace. */
  readonly deleted: IndexRange | undefined;
  /** The range compacted from the start of the log. The entry at the new base stays on disk, for its term. */
  readonly compacted: IndexRange | undefined;
  /** Entries to write, each at its index, after the deletions. */
  readonly entries: readonly LogEntry[];
  /** The new durable end of the log; undefined if unchanged. */
  readonly endIndex: number | undefined;
  /** A hint that saves work after a restart; losing it is harmless. */
  readonly commitIndex: number | undefined;
};

export type StepDownReason =
  "higher_term" | "newer_leader" | "no_quorum_contact" | "removed" | "disk_refused";

/** A change of role during a step, reported for observers. */
export type RoleChange =
  | { readonly kind: "pre_vote_started"; readonly term: number }
  | { readonly kind: "election_started"; readonly term: number }
  | {
      readonly kind: "leader_elected";
      readonly term: number;
      readonly votes: number;
      readonly waitedUs: number;
    }
  | { readonly kind: "stepped_down"; readonly term: number; readonly reason: StepDownReason };

/** To be carried out in this order: writes, messages, the snapshot that replaces the state, entries to apply. */
export type Effects = {
  readonly writes: Writes;
  readonly messages: readonly Envelope[];
  readonly installed: Snapshot | undefined;
  readonly committed: readonly LogEntry[];
  readonly changes: readonly RoleChange[];
  /** Confirmed reads, which a server may answer once it has applied up to their index. */
  readonly ready: readonly ReadyRead[];
};

export type Step = { readonly state: RaftState; readonly effects: Effects };

export interface Turn {
  readonly before: RaftState;
  readonly next: RaftDraft;
  readonly moment: Moment;
  readonly messages: Envelope[];
  readonly changes: RoleChange[];
  readonly ready: ReadyRead[];
  /** Lowest index of the log that this step wrote. */
  writtenFrom: number;
  /** A snapshot from which the state machine must be restored. */
  installed: Snapshot | undefined;
}

export function openTurn(before: RaftState, moment: Moment): Turn {
  return {
    before,
    next: draftOf(before),
    moment,
    messages: [],
    changes: [],
    ready: [],
    writtenFrom: Number.POSITIVE_INFINITY,
    installed: undefined,
  };
}

export function closeTurn(turn: Turn): Step {
  const { next, messages, installed, changes, ready } = turn;
  if (next.loss !== undefined && isMadeGood(next, next.loss)) delete next.loss;
  const { appliedIndex, commitIndex } = next;
  const committed = entriesFrom(next.durable.log, appliedIndex + 1, commitIndex - appliedIndex);
  next.appliedIndex = appliedIndex + committed.length;
  const effects = { writes: writesOf(turn), messages, installed, committed, changes, ready };
  return { state: next, effects };
}

/**
 * Lost entries may have been committed, in which case every later leader has them. So the loss is repaired once the log is as
 * long as before, or holds an entry from a leader elected after the loss.
 */
function isMadeGood({ durable }: RaftState, { index, term }: Loss): boolean {
  return lastIndexOf(durable.log) >= index || lastTermOf(durable.log) > term;
}

function writesOf({ before, next, writtenFrom }: Turn): Writes {
  const { term, votedFor, log, snapshot } = next.durable;
  const isForgotten = votedFor === null && hasDefect(next.config, "raft_term_not_written");
  const isMetaNew = !isForgotten && (term !== before.durable.term || votedFor !== before.durable.votedFor);
  const { log: oldLog } = before.durable;
  const oldLast = lastIndexOf(oldLog);
  const newLast = lastIndexOf(log);
  const kept = Math.min(newLast, writtenFrom - 1);
  return {
    meta: isMetaNew ? { term, votedFor } : undefined,
    snapshot: snapshot !== null && snapshot !== before.durable.snapshot ? snapshot : undefined,
    deleted: kept < oldLast ? [kept + 1, oldLast] : undefined,
    compacted: log.baseIndex > oldLog.baseIndex ? compactedFrom(oldLog, log) : undefined,
    entries: writtenFrom <= newLast ? entriesFrom(log, writtenFrom) : [],
    endIndex: log !== oldLog ? Math.max(newLast, next.loss?.index ?? 0) : undefined,
    commitIndex: next.commitIndex !== before.commitIndex ? next.commitIndex : undefined,
  };
}

function compactedFrom(before: RaftLog, after: RaftLog): IndexRange {
  const isBaseKept = termAt(before, after.baseIndex) === after.baseTerm;
  return [
    before.baseIndex,
    isBaseKept ? after.baseIndex - 1 : Math.min(after.baseIndex, lastIndexOf(before)),
  ];
}

export function send(turn: Turn, to: number, message: RaftMessage): void {
  turn.messages.push({ to, message });
}

/** Changes term or vote. */
export function setMeta(turn: Turn, term: number, votedFor: number | null): void {
  const { log, snapshot } = turn.next.durable;
  turn.next.durable = { term, votedFor, log, snapshot };
}

/** Writes `entries` from `entries[0].index` on, replacing whatever the log had from that index. */
export function writeEntries(turn: Turn, entries: readonly LogEntry[]): void {
  const first = entries[0]?.index;
  if (first === undefined) return;
  const { next } = turn;
  const { term, votedFor, log, snapshot } = next.durable;
  const isCut = first <= lastIndexOf(log);
  const tail = hasDefect(next.config, "raft_conflict_keeps_tail")
    ? entriesFrom(log, first + entries.length)
    : [];
  const written = appendEntries(appendEntries(truncateFrom(log, first), entries), tail);
  next.durable = { term, votedFor, log: written, snapshot };
  turn.writtenFrom = Math.min(turn.writtenFrom, first);
  if (isCut || entries.some((entry) => entry.kind === "configuration")) {
    Object.assign(next, configurationAt(written, lastIndexOf(written), configurationBefore(next)));
  }
}

/** Takes away the entries from `index` on. Only seeded bugs do that without putting others in their place. */
export function cutLog(turn: Turn, index: number): void {
  const { durable } = turn.next;
  turn.next.durable = { ...durable, log: truncateFrom(durable.log, index) };
  turn.writtenFrom = Math.min(turn.writtenFrom, index);
}

/** A new draw of the election timeout, counted from now (§5.2: randomized, so that split votes are rare). */
export function drawElectionTimeout(turn: Turn): void {
  const { electionTimeoutMinUs, electionTimeoutMaxUs } = turn.next.config;
  const spanUs = electionTimeoutMaxUs - electionTimeoutMinUs + 1;
  turn.next.electionTimeoutUs = electionTimeoutMinUs + (turn.moment.random % spanUs);
  restartElectionTimer(turn);
}

/** The same timeout, counted from now: a leader was heard, or a vote granted. */
export function restartElectionTimer(turn: Turn): void {
  turn.next.electionDeadlineUs = turn.moment.nowUs + turn.next.electionTimeoutUs;
}

/** Follows `leader` (if known) in `term`; a vote given in this term stays given. */
export function becomeFollower(
  turn: Turn,
  term: number,
  leader: number | null,
  reason: StepDownReason,
): void {
  const { next, moment } = turn;
  const { durable } = next;
  const wasLeader = next.role.kind === "leader";
  if (wasLeader) {
    turn.changes.push({ kind: "stepped_down", term: durable.term, reason });
    next.leaderSeenUs = moment.nowUs;
  }
  if (term !== durable.term) setMeta(turn, term, null);
  next.role = { kind: "follower", leader };
  // A newer term alone is no reason to wait longer (§5.2): the timer of a follower or candidate goes on.
  if (wasLeader || leader !== null) drawElectionTimeout(turn);
}
