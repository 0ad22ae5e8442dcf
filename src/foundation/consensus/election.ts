/**
 * Raft leader election: pre-vote, and the rules for granting votes.
 *
 * A server that loses the leader first asks whether it could win (pre-vote, dissertation §9.6), so a server returning from
 * isolation disrupts nobody. A server that heard a leader within the minimum election timeout ignores both requests (§6, last
 * paragraph), unless it has to learn the term. A server that lost acknowledged entries abstains until it has them again.
 */

import { unreachable } from "#beam/base/index.ts";
import { becomeLeader } from "./leader.ts";
import { lastIndexOf, lastTermOf } from "./log.ts";
import type { VoteReply, VoteRequest } from "./message.ts";
import { configurationAt, isQuorum, isVoter } from "./quorum.ts";
import { configurationBefore, hasDefect, type RaftState, type Role } from "./raft-state.ts";
import {
  becomeFollower,
  drawElectionTimeout,
  restartElectionTimer,
  send,
  setMeta,
  type Turn,
} from "./turn.ts";

/**
 * A voter may campaign, and so may a server whose removal or demotion is not known to be committed (dissertation §4.2.2):
 * the others may still need its vote, which it refuses them because its log is longer. Its own vote does not count then.
 */
function mayCampaign(state: RaftState): boolean {
  const { config, configuration, configurationIndex, commitIndex, durable } = state;
  if (isVoter(configuration, config.id)) return true;
  if (configurationIndex <= commitIndex || hasDefect(config, "raft_leaving_server_never_campaigns"))
    return false;
  // A change begins only when the one before it is committed, so no older configuration can be in force.
  const previous = configurationAt(durable.log, configurationIndex - 1, configurationBefore(state));
  return isVoter(previous.configuration, config.id);
}

/** The election timer has run out (or a campaign is asked for): try a pre-vote. */
export function campaign(turn: Turn): void {
  const { next, moment } = turn;
  drawElectionTimeout(turn);
  if (next.role.kind === "leader" || next.loss !== undefined) return;
  if (!mayCampaign(next)) return;
  if (next.role.kind !== "follower" && hasDefect(next.config, "raft_campaigns_once")) return;
  // Nobody can outvote a sole voter, so it needs no new term.
  if (next.role.kind === "candidate" && isSoleVoter(next)) {
    countOwnVote(turn);
    return;
  }
  const startedUs = "startedUs" in next.role ? next.role.startedUs : moment.nowUs;
  if (!next.config.preVote || hasDefect(next.config, "raft_no_pre_vote")) {
    becomeCandidate(turn, startedUs);
    return;
  }
  const isFree = !next.config.leaseReads || !isLeaderAtWork(next, moment.nowUs);
  turn.changes.push({ kind: "pre_vote_started", term: next.durable.term });
  next.role = { kind: "pre_candidate", ballots: [], startedUs };
  askForVotes(turn, "pre_vote", next.durable.term + 1);
  count(turn, next.config.id, isFree);
}

/** Starts an election for a leadership transfer. It skips the pre-vote, and voters must not reject it as disruptive. */
export function campaignNow(turn: Turn): void {
  const { next, moment } = turn;
  if (next.loss === undefined && isVoter(next.configuration, next.config.id))
    becomeCandidate(turn, moment.nowUs, true);
}

function becomeCandidate(turn: Turn, startedUs: number, isTransfer = false): void {
  const { next } = turn;
  setMeta(turn, next.durable.term + 1, next.config.id);
  turn.changes.push({ kind: "election_started", term: next.durable.term });
  next.role = { kind: "candidate", ballots: [], startedUs };
  drawElectionTimeout(turn);
  askForVotes(turn, "request_vote", next.durable.term, isTransfer);
  countOwnVote(turn);
}

function isSoleVoter({ configuration, config }: RaftState): boolean {
  return isQuorum(configuration, (id) => id === config.id);
}

/** A sole voter waits until its term is durable. Otherwise it could lead that term again after a crash. */
function countOwnVote(turn: Turn): void {
  const { next, moment } = turn;
  const isSynced = moment.synced === undefined || moment.synced.term === next.durable.term;
  if (isSynced || !isSoleVoter(next)) count(turn, next.config.id, true);
}

function askForVotes(turn: Turn, kind: VoteRequest["kind"], term: number, isTransfer = false): void {
  const { config, configuration, durable } = turn.next;
  const { log } = durable;
  const request = {
    kind,
    from: config.id,
    term,
    lastIndex: lastIndexOf(log),
    lastTerm: lastTermOf(log),
    ...(isTransfer ? { isTransfer } : {}),
  } as const;
  for (const peer of new Set([...configuration.voters, ...configuration.outgoing])) {
    if (peer !== config.id) send(turn, peer, request);
  }
}

/**
 * True while this server has reason to believe that a leader is alive. With lease reads, that promise holds even if the server's
 * role changes meanwhile.
 */
export function isLeaderAtWork({ role, config, boundUntilUs }: RaftState, nowUs: number): boolean {
  if (!config.checkQuorum || role.kind === "leader") return config.checkQuorum;
  const isFollowing = role.kind === "follower" && role.leader !== null;
  return (config.leaseReads || isFollowing) && nowUs < boundUntilUs;
}

/** Forgets the leader after an outside report that it is gone. With lease reads, the report must be ignored. */
export function forgetLeader({ next }: Turn): void {
  const { role, config } = next;
  if (role.kind === "follower" && !config.leaseReads) next.role = { kind: "follower", leader: null };
}

/** Answers a vote request of this server's term, or a pre-vote request of a later term. */
export function answerVoteRequest(turn: Turn, request: VoteRequest): void {
  const { next } = turn;
  const { term, votedFor } = next.durable;
  const isPreVote = request.kind === "pre_vote";
  const isFree = isPreVote
    ? request.term > term
    : votedFor === request.from ||
      (votedFor === null && !(next.role.kind === "follower" && next.role.leader !== null));
  const granted = isFree && next.loss === undefined && isUpToDate(next, request);
  if (granted && !isPreVote) {
    setMeta(turn, term, request.from);
    restartElectionTimer(turn);
  }
  const reply = { from: next.config.id, term: granted ? request.term : term, isPreVote, granted };
  send(turn, request.from, { kind: "vote_reply", ...reply });
}

/** §5.4.1: the candidate's log is at least as up to date as this server's. */
function isUpToDate(state: RaftState, request: VoteRequest): boolean {
  if (hasDefect(state.config, "raft_vote_ignores_log")) return true;
  const { log } = state.durable;
  const lastTerm = lastTermOf(log);
  if (request.lastTerm !== lastTerm) return request.lastTerm > lastTerm;
  return request.lastIndex >= lastIndexOf(log);
}

export function takeVoteReply(turn: Turn, reply: VoteReply): void {
  const { role, durable } = turn.next;
  if (role.kind === "pre_candidate" && reply.isPreVote) {
    const isOfThisRound = reply.term === (reply.granted ? durable.term + 1 : durable.term);
    if (isOfThisRound) count(turn, reply.from, reply.granted);
  } else if (role.kind === "candidate" && !reply.isPreVote) count(turn, reply.from, reply.granted);
}

/** Counts a vote (only each server's first one counts), and acts when the election is decided. */
function count(turn: Turn, from: number, granted: boolean): void {
  const { next } = turn;
  const { role, configuration, config } = next;
  if (!isVoter(configuration, from)) return;
  if (role.kind !== "pre_candidate" && role.kind !== "candidate") return;
  if (role.ballots.some((ballot) => ballot.from === from)) return;
  const ballots = [...role.ballots, { from, granted }];
  next.role = { ...role, ballots };
  const said = (answer: boolean) => (id: number) =>
    ballots.some((ballot) => ballot.from === id && ballot.granted === answer);
  const shortBy = hasDefect(config, "raft_small_quorum") ? 1 : 0;
  if (isQuorum(configuration, said(true), shortBy)) win(turn, role, ballots.filter((b) => b.granted).length);
  else if (isQuorum(configuration, said(false))) becomeFollower(turn, next.durable.term, null, "higher_term");
}

function win(turn: Turn, role: Role, votes: number): void {
  switch (role.kind) {
    case "pre_candidate":
      if (hasDefect(turn.next.config, "raft_pre_vote_elects")) becomeLeader(turn, votes);
      else becomeCandidate(turn, role.startedUs);
      return;
    case "candidate":
      becomeLeader(turn, votes);
      return;
    case "follower":
    case "leader":
      return;
    default:
      unreachable(role);
  }
}
