/** Gets pending requests into the log: proposes them on the leader, and forwards them to it elsewhere. */

import type { Context } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { advance } from "./advance.ts";
import type { Proposal } from "./entry.ts";
import { entryAt, lastIndexOf } from "./log.ts";
import { hasDefect, leaderOf, type RaftState } from "./raft-state.ts";
import { outcomeOf } from "./replicated.ts";
import { answer, type ClientRequest, isSameCommand, REQUESTS_MAX, sweepDueUs } from "./request.ts";
import { CONSENSUS, type ConsensusState, draftOfServer } from "./server-state.ts";

/** A request is forwarded again if it is not applied within this many heartbeats. */
const RETRY_HEARTBEATS = 3;

/** Only the oldest requests are forwarded again. Repeating a whole backlog would crowd Raft's own replies off a slow link. */
const RETRIED_MAX = 32;

export function retryUsOf({ raft }: ConsensusState): number {
  return RETRY_HEARTBEATS * raft.config.heartbeatUs;
}

/** Accepts a local client's request. A command whose result is already known is answered at once. */
export function admit(ctx: Context, server: ConsensusState, request: ClientRequest): ConsensusState {
  const isSessionless = hasDefect(server.raft.config, "raft_double_apply_on_retry");
  const known = isSessionless ? undefined : outcomeOf(server.replicated, request);
  const refused = server.requests.length >= REQUESTS_MAX ? (["error", "overloaded"] as const) : undefined;
  const result = known ?? refused;
  if (result !== undefined) {
    answer(ctx, request.client, result);
    return server;
  }
  const next = draftOfServer(server);
  next.requests = [...server.requests, request];
  return handOn(ctx, next, (waiting) => waiting === request);
}

/** Forwards the chosen requests to the leader. They wait if no leader is known. */
export function handOn(
  ctx: Context,
  server: ConsensusState,
  isChosen: (request: ClientRequest) => boolean,
): ConsensusState {
  const leader = leaderOf(server.raft);
  const chosen = leader === null ? [] : server.requests.filter(isChosen);
  const nowUs = ctx.now();
  const requests = server.requests.map((request) =>
    leader !== null && isChosen(request) ? handed(request, nowUs) : request,
  );
  // Without a leader there is no point in retrying; all requests are sent to the next one.
  const retryUs = leader === null ? Number.POSITIVE_INFINITY : retryUsOf(server);
  const marked = draftOfServer(server);
  marked.requests = requests;
  marked.requestsDueUs = Math.min(
    sweepDueUs(requests.slice(0, RETRIED_MAX), retryUs),
    sweepDueUs(requests, Number.POSITIVE_INFINITY),
  );
  if (chosen.length === 0) return marked;
  const proposals = chosen.map(({ session, sequence, command, issuedUs, $order }) => ({
    session,
    sequence,
    command,
    issuedUs,
    ...($order && { $order }),
  }));
  if (leader === server.raft.config.id) return proposeNew(ctx, marked, proposals);
  if (leader !== null) cast(ctx, { name: CONSENSUS, node: leader }, ["forward", proposals]);
  return marked;
}

/** Answers make later requests the oldest, and these may be overdue already. */
export function rescheduleRetries(
  ctx: Context,
  before: ConsensusState,
  after: ConsensusState,
): ConsensusState {
  const isBacklogShorter = before.requests.length > Math.max(RETRIED_MAX, after.requests.length);
  return isBacklogShorter ? handOn(ctx, after, () => false) : after;
}

function handed(
  { session, sequence, command, issuedUs, client, deadlineUs, $order }: ClientRequest,
  handedUs: number,
): ClientRequest {
  const request = { session, sequence, command, issuedUs, client, deadlineUs, handedUs };
  return $order === undefined ? request : { ...request, $order };
}

/** Proposes those commands that are not in the log already, waiting to be committed. */
export function proposeNew(
  ctx: Context,
  server: ConsensusState,
  proposals: readonly Proposal[],
): ConsensusState {
  if (server.raft.role.kind !== "leader") return server;
  const fresh = proposals.filter((proposal) => !isUnderWay(server, proposal));
  return fresh.length === 0 ? server : advance(ctx, server, { kind: "propose", proposals: fresh });
}

function isUnderWay({ raft, replicated }: ConsensusState, proposal: Proposal): boolean {
  if (hasDefect(raft.config, "raft_double_apply_on_retry")) return false;
  // An expired command is still appended, so that applying its entry notifies the waiting client.
  const [kind, reason] = outcomeOf(replicated, proposal) ?? [];
  return kind === "ok" || reason === "stale_sequence" || isInTail(raft, proposal);
}

function isInTail({ durable, appliedIndex }: RaftState, proposal: Proposal): boolean {
  for (let index = lastIndexOf(durable.log); index > appliedIndex; index--) {
    const entry = entryAt(durable.log, index);
    if (entry?.kind === "command" && isSameCommand(proposal, entry)) return true;
  }
  return false;
}

/** Fails the requests that have timed out, and forwards again those still unanswered. */
export function sweep(ctx: Context, server: ConsensusState): ConsensusState {
  const nowUs = ctx.now();
  const retryUs = retryUsOf(server);
  for (const { client, deadlineUs, handedUs } of server.requests) {
    if (deadlineUs <= nowUs) answer(ctx, client, ["error", handedUs === null ? "no_leader" : "timeout"]);
  }
  const requests = server.requests.filter((request) => request.deadlineUs > nowUs);
  const due = requests
    .slice(0, RETRIED_MAX)
    .filter(({ handedUs }) => handedUs !== null && handedUs + retryUs <= nowUs);
  return handOn(ctx, { ...server, requests }, (request) => due.includes(request));
}
