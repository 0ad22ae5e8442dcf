/**
 * Dirty bits for what an event changed in a consensus server. Most events are heartbeats, which change only times.
 *
 * Invariant: a checker subscribes to the bits of everything it reads, so skipping other events cannot change its verdict. A
 * server seen for the first time has all bits set.
 */

import { firstDifference, lastIndexOf } from "../log.ts";
import type { RaftState } from "../raft-state.ts";
import type { ConsensusState } from "../server-state.ts";

export const CHANGE = {
  /** The role, term or vote changed. */
  role: 1,
  log: 2,
  /** Entries of the log were replaced, or cut off its end. */
  rewrite: 4,
  /** The commit index or the applied index changed. */
  commit: 8,
  /** The first step after one with `commit`. */
  afterCommit: 16,
  snapshot: 32,
  members: 64,
  /** A leader's entries or in-flight appends changed. */
  streams: 128,
  /** Pending reads were added or removed. */
  reads: 256,
  /** The term and vote on disk changed, or became durable. */
  disk: 512,
  /** A commit by a leader, or beyond all earlier commits, as opposed to a follower catching up. */
  decision: 1024,
  /** Set on every change while any node's clock differs from true time. */
  clocks: 2048,
} as const;

export const ALL_CHANGES = 2 * CHANGE.clocks - 1;

/** The change bits that can be derived from two states alone. */
export function changesBetween(before: ConsensusState, after: ConsensusState): number {
  const { raft: was } = before;
  const { raft: is } = after;
  let changeBits = was.durable === is.durable ? 0 : changesOfDurable(was, is);
  if (was.role.kind !== is.role.kind) changeBits |= CHANGE.role;
  if (was.commitIndex !== is.commitIndex || was.appliedIndex !== is.appliedIndex) changeBits |= CHANGE.commit;
  if (before.replicated !== after.replicated) changeBits |= CHANGE.commit;
  if (was.configuration !== is.configuration || was.configurationIndex !== is.configurationIndex)
    changeBits |= CHANGE.members;
  if (is.role.kind === "leader" && ((changeBits & CHANGE.log) !== 0 || !hasSameStreams(was, is)))
    changeBits |= CHANGE.streams;
  if (before.reads !== after.reads || before.served !== after.served) changeBits |= CHANGE.reads;
  return changeBits;
}

function changesOfDurable({ durable: was }: RaftState, { durable: is }: RaftState): number {
  let changeBits = 0;
  if (was.term !== is.term || was.votedFor !== is.votedFor) changeBits |= CHANGE.role;
  if (was.snapshot !== is.snapshot) changeBits |= CHANGE.snapshot;
  if (was.log === is.log) return changeBits;
  return (
    changeBits | CHANGE.log | (firstDifference(was.log, is.log) <= lastIndexOf(was.log) ? CHANGE.rewrite : 0)
  );
}

function hasSameStreams({ role: was }: RaftState, { role: is }: RaftState): boolean {
  if (was.kind !== "leader" || is.kind !== "leader") return true;
  for (let i = 0; i < is.progress.length; i++)
    if (is.progress[i]?.inFlight !== was.progress[i]?.inFlight) return false;
  return true;
}
