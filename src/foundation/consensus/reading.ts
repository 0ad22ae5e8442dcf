/**
 * Reads that bypass the log (dissertation §6.4). The leader records its commit index and confirms its leadership, by a quorum's
 * replies since the read arrived or by its lease. Any server that has applied up to that index may then answer.
 *
 * Invariants
 * - The read index covers everything committed before the read arrived. A new leader cannot know how much that is, so the index
 *   includes the first entry of its term.
 * - Messages take time, so a message sent at the instant a read arrives is answered after it.
 * - A leader that steps down drops its pending reads, and the readers retry.
 */

import { leaseEndUs } from "./lease.ts";
import { leaderRole, progressOf } from "./progress.ts";
import { quorumIndex } from "./quorum.ts";
import { hasDefect } from "./raft-state.ts";
import { sendAppend } from "./replication.ts";
import type { Turn } from "./turn.ts";

/** `from` is the requesting server, and `id` its own id for the read. */
export type ReadRequest = {
  readonly from: number;
  readonly id: number;
  /** The leader's lease is enough. */
  readonly isLeased: boolean;
};

/** How leadership is confirmed for a read: by a new round of replies from a quorum, or by an unexpired lease. */
export type ReadBy = "read_index" | "lease";

export type PendingRead = ReadRequest & { readonly index: number; readonly sinceUs: number };

/** A confirmed read. Any server that has applied up to `index` may answer it. */
export type ReadyRead = ReadRequest & { readonly index: number; readonly by: ReadBy };

/** Takes reads, and answers at once those for which the lease is enough. */
export function takeReads(turn: Turn, requests: readonly ReadRequest[]): void {
  const role = leaderRole(turn);
  if (role === undefined) return;
  const { next, moment } = turn;
  const { nowUs } = moment;
  const index = Math.max(next.commitIndex, role.startIndex);
  const isBlind = hasDefect(next.config, "raft_read_without_quorum");
  const isCovered = nowUs < leaseEndUs(turn);
  const waiting: PendingRead[] = [];
  for (const request of requests) {
    if (isBlind) turn.ready.push({ ...request, index, by: "read_index" });
    else if (request.isLeased && isCovered) turn.ready.push({ ...request, index, by: "lease" });
    else waiting.push({ ...request, index, sinceUs: nowUs });
  }
  if (waiting.length === 0) return;
  role.reads = [...role.reads, ...waiting];
  for (const progress of role.progress) sendAppend(turn, progress, []);
  confirmReads(turn);
}

/** Releases the reads that arrived before the latest time at which a quorum is known to have followed this leader. */
export function confirmReads(turn: Turn): void {
  const role = leaderRole(turn);
  if (role === undefined || role.reads.length === 0) return;
  const { config, configuration } = turn.next;
  const followedUs = quorumIndex(configuration, (id) =>
    id === config.id ? turn.moment.nowUs : (progressOf(turn, id)?.followedUs ?? -1),
  );
  if ((role.reads[0] as PendingRead).sinceUs > followedUs) return;
  for (const { sinceUs, ...read } of role.reads)
    if (sinceUs <= followedUs) turn.ready.push({ ...read, by: "read_index" });
  role.reads = role.reads.filter(({ sinceUs }) => sinceUs > followedUs);
}
