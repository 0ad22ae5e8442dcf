/** The client API and read-only view of a node's election server. */

import type { Blocking, Context, Node, Process } from "#beam/kernel/index.ts";
import { cast, serverStateOf, tryCall } from "#beam/otp/index.ts";
import type { Leadership } from "./election-protocol.ts";
import { dueUsOf, ELECTION, type ElectionState, leadershipOf, type ProtocolName } from "./election-state.ts";

/** How long `elected` waits for a leader unless told otherwise. */
const ELECTED_TIMEOUT_US = 3_000_000;

/** Extra time for the local server's reply to arrive after a request has timed out. */
const GRACE_US = 10_000;

/**
 * `ok` with the leader's node and term as this node knows them. `no_leader`: none was known before the timeout.
 * `no_server`: there is no election server here, or it did not answer. The call takes at most the timeout plus 10 ms.
 */
export type Elected =
  readonly ["ok", leader: number, term: number] | readonly ["error", "no_leader" | "no_server"];

/** Who leads; waits for a leader when none is known. */
export function* elected(ctx: Context, timeoutUs: number = ELECTED_TIMEOUT_US): Blocking<Elected> {
  const answer = yield* tryCall(ctx, ELECTION, ["elected", timeoutUs], timeoutUs + GRACE_US);
  return answer.ok ? (answer.value as Elected) : ["error", "no_server"];
}

/** Makes this node give up the lead; it does not stand again for a while. `not_leader`: it does not lead. */
export function* resign(
  ctx: Context,
  timeoutUs?: number,
): Blocking<readonly ["ok", term: number] | readonly ["error", "not_leader" | "no_server"]> {
  const answer = yield* tryCall(ctx, ELECTION, "resign", timeoutUs);
  return answer.ok ? (answer.value as readonly ["ok", number]) : ["error", "no_server"];
}

/**
 * The subscriber receives `["election", "leader", node or null, term]` at once and after each change. A restarted server has no
 * subscribers, so a process that may outlive it must monitor "election" and subscribe again.
 */
export function subscribeLeader(ctx: Context): void {
  cast(ctx, ELECTION, ["subscribe", ctx.self]);
}

/** An election server as data for a screen and for checkers. */
export interface ElectionView extends Leadership {
  readonly node: number;
  readonly protocol: ProtocolName;
  readonly isLeader: boolean;
  /** What it is doing: settled, asking, waiting; follower, pre_candidate, candidate, leader. */
  readonly phase: string;
  /** Whom it has voted for in its newest term; always null under `bully`. */
  readonly votedFor: number | null;
  /** The newest term it knows. */
  readonly newestTerm: number;
  /** When its next timer is due. It is in the past while the server is backlogged. */
  readonly dueUs: number;
}

/** The view of an election server; undefined for any other process. Does not touch the run. */
export function readElection(process: Process): ElectionView | undefined {
  const server = serverStateOf(process);
  if (server?.module !== ELECTION) return undefined;
  const { core } = server.state as ElectionState;
  const { node } = core.of.config;
  const { leader, term } = leadershipOf(core);
  const isBully = core.protocol === "bully";
  return {
    node,
    leader,
    term,
    isLeader: leader === node,
    protocol: core.protocol,
    dueUs: dueUsOf(core),
    phase: isBully ? core.of.phase.kind : core.of.role.kind,
    votedFor: isBully ? null : core.of.votedFor,
    newestTerm: isBully ? core.of.newest : core.of.term,
  };
}

/** Undefined where the node is down or elects nobody. */
export function readElectionOn(node: Node): ElectionView | undefined {
  const pid = node.up ? node.names.get(ELECTION) : undefined;
  const process = pid === undefined ? undefined : node.find(pid);
  return process === undefined ? undefined : readElection(process);
}
