/** Asks the leader for a read index: how far the log must be applied before pending reads are answered. */

import type { Context } from "../../../engine/kernel/index.ts";
import { cast } from "../../../engine/otp/index.ts";
import { advance } from "./advance.ts";
import { retryUsOf } from "./hand-on.ts";
import { leaderOf } from "./raft-state.ts";
import { answer, REQUESTS_MAX } from "./request.ts";
import { CONSENSUS, type ConsensusState } from "./server-state.ts";
import { readsDueUs, type WaitingRead } from "./waiting-reads.ts";

/** Takes a new read of a local client. */
export function admitRead(ctx: Context, server: ConsensusState, read: WaitingRead): ConsensusState {
  if (server.reads.length >= REQUESTS_MAX) {
    answer(ctx, read.client, ["error", "overloaded"]);
    return server;
  }
  return askLeader(ctx, { ...server, reads: [...server.reads, read] }, (waiting) => waiting === read);
}

/** Requests a read index for the chosen reads. They wait if no leader is known. */
export function askLeader(
  ctx: Context,
  server: ConsensusState,
  isChosen: (read: WaitingRead) => boolean,
): ConsensusState {
  const leader = leaderOf(server.raft);
  const chosen =
    leader === null ? [] : server.reads.filter((read) => read.granted === null && isChosen(read));
  const handedUs = ctx.now();
  const reads = server.reads.map((read) => (chosen.includes(read) ? { ...read, handedUs } : read));
  const retryUs = leader === null ? Number.POSITIVE_INFINITY : retryUsOf(server);
  const marked = { ...server, reads, readsDueUs: readsDueUs(reads, retryUs) };
  if (chosen.length === 0) return marked;
  const requests = chosen.map(({ id, isLeased }) => ({ from: ctx.node, id, isLeased }));
  if (leader === ctx.node) return advance(ctx, marked, { kind: "read", requests });
  if (leader !== null) cast(ctx, { name: CONSENSUS, node: leader }, ["read", requests]);
  return marked;
}

/** Fails the reads that have timed out, and retries those still unanswered. */
export function sweepReads(ctx: Context, server: ConsensusState): ConsensusState {
  const nowUs = ctx.now();
  const retryUs = retryUsOf(server);
  for (const { client, deadlineUs, handedUs } of server.reads) {
    if (deadlineUs <= nowUs) answer(ctx, client, ["error", handedUs === null ? "no_leader" : "timeout"]);
  }
  const reads = server.reads.filter((read) => read.deadlineUs > nowUs);
  return askLeader(ctx, { ...server, reads }, ({ handedUs }) => {
    return handedUs === null || handedUs + retryUs <= nowUs;
  });
}
