/**
 * Leadership transfer (dissertation §3.10): the leader stops accepting proposals, brings the target up to date and tells it to
 * campaign at once, bypassing leader stickiness.
 *
 * Invariant: a transfer is aborted after one election timeout, and the leader continues.
 */

import { lastIndexOf } from "./log.ts";
import { leaderRole, progressOf } from "./progress.ts";
import { isVoter } from "./quorum.ts";
import { send, type Turn } from "./turn.ts";

/** Begins to hand leadership over to `to`, if it has a vote. */
export function transferLeadership(turn: Turn, to: number): void {
  const { next, moment } = turn;
  const role = leaderRole(turn);
  if (role === undefined || to === next.config.id || !isVoter(next.configuration, to)) return;
  const untilUs = moment.nowUs + next.config.electionTimeoutMinUs;
  role.transfer = { to, untilUs };
  role.hasOffered = true;
  urge(turn);
}

/** Tells the chosen server to campaign as soon as it has the whole log. */
export function urge(turn: Turn): void {
  const { config, durable } = turn.next;
  const to = leaderRole(turn)?.transfer?.to;
  if (to === undefined || progressOf(turn, to)?.matchIndex !== lastIndexOf(durable.log)) return;
  send(turn, to, { kind: "timeout_now", from: config.id, term: durable.term });
}

/** Gives up a transfer whose time is over. */
export function endLateTransfer(turn: Turn): void {
  const role = leaderRole(turn);
  if (role?.transfer !== undefined && role.transfer.untilUs <= turn.moment.nowUs) delete role.transfer;
}
