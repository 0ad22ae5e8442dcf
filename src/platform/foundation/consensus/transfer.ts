/**
 * Handing leadership over (dissertation §3.10): the leader takes no more proposals, brings the chosen server up to date
 * and tells it to campaign at once. Nobody holds this campaign for a disturbance.
 *
 * Invariant: a transfer that has not succeeded within an election timeout is given up, and the leader goes on.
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
