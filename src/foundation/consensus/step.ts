/**
 * The pure core of Raft: `step(state, input, moment) → { state, effects }`.
 *
 * It has no clock, disk, network or random source: `moment` carries the time and one random number, and I/O is returned
 * as effects. Ongaro, Ousterhout: "In Search of an Understandable Consensus Algorithm", extended version (sections cited
 * as §); Ongaro's dissertation for pre-vote and leader checks.
 *
 * Invariant: writes are durable before any message of the same step leaves, and entries are applied after that.
 */

import { unreachable } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { takeSnapshot } from "./compaction.ts";
import {
  answerVoteRequest,
  campaign,
  campaignNow,
  forgetLeader,
  isLeaderAtWork,
  takeVoteReply,
} from "./election.ts";
import type { Proposal } from "./entry.ts";
import { appendReply, installSnapshot, takeAppend } from "./follower.ts";
import { propose, tickLeader } from "./leader.ts";
import { lastIndexOf } from "./log.ts";
import { type MembershipChange, reconfigure, settleMembership, type Transition } from "./membership.ts";
import type { RaftMessage } from "./message.ts";
import { configurationAt } from "./quorum.ts";
import { configurationBefore, createRaft, type Durable, hasDefect, type RaftState } from "./raft-state.ts";
import { confirmReads, type ReadRequest, takeReads } from "./reading.ts";
import { probeAgain, takeAppendReply } from "./replication.ts";
import { transferLeadership } from "./transfer.ts";
import {
  becomeFollower,
  closeTurn,
  drawElectionTimeout,
  type Moment,
  openTurn,
  restartElectionTimer,
  type Step,
  send,
  type Turn,
} from "./turn.ts";

export type RaftInput =
  /** Start, first or after a crash, with what the disk holds. */
  | {
      readonly kind: "restart";
      readonly durable: Durable;
      readonly commitIndex: number;
      /** The last index that had been durable, if it is beyond the recovered log. */
      readonly lostIndex?: number;
    }
  /** Time has passed. A tick is due at `nextTickUs`, but earlier or later ones are harmless. */
  | { readonly kind: "tick" }
  /** Campaign now, without waiting for the election timer. */
  | { readonly kind: "campaign" }
  /** Only a leader takes proposals; those it has no room for are dropped. */
  | { readonly kind: "propose"; readonly proposals: readonly Proposal[] }
  /** Takes a snapshot: `data` is the state after the applied entry `index`, and may replace the entries up to it. */
  | { readonly kind: "snapshot"; readonly index: number; readonly data: Term }
  /** Only a leader changes who belongs to the cluster; `refusalOfChange` tells beforehand whether it can. */
  | {
      readonly kind: "reconfigure";
      readonly changes: readonly MembershipChange[];
      readonly transition?: Transition;
    }
  /** A leader hands leadership over to another voter. */
  | { readonly kind: "transfer"; readonly to: number }
  /** Only a leader takes reads; they come back as `ready` when they may be answered. */
  | { readonly kind: "read"; readonly requests: readonly ReadRequest[] }
  /** Overrides the election timeout (µs from now) until the next one is drawn, so that split votes can be provoked. */
  | { readonly kind: "set_timer"; readonly electionTimeoutUs: number }
  /** A follower treats its leader as lost, and may vote for another at once. Ignored with lease reads. */
  | { readonly kind: "forget_leader" }
  /** Messages in flight to a follower were lost, so the leader probes it again. */
  | { readonly kind: "unreachable"; readonly peer: number }
  | { readonly kind: "message"; readonly message: RaftMessage };

export function step(state: RaftState, input: RaftInput, moment: Moment): Step {
  if (input.kind === "restart") return restart(state, input, moment);
  const turn = openTurn(state, moment);
  switch (input.kind) {
    case "tick":
      tick(turn);
      break;
    case "campaign":
      campaign(turn);
      break;
    case "propose":
      propose(turn, input.proposals);
      break;
    case "snapshot":
      takeSnapshot(turn, input.index, input.data);
      break;
    case "reconfigure":
      reconfigure(turn, input.changes, input.transition);
      break;
    case "transfer":
      transferLeadership(turn, input.to);
      break;
    case "read":
      takeReads(turn, input.requests);
      break;
    case "set_timer":
      turn.next.electionTimeoutUs = input.electionTimeoutUs;
      restartElectionTimer(turn);
      break;
    case "forget_leader":
      forgetLeader(turn);
      break;
    case "unreachable":
      probeAgain(turn, input.peer);
      break;
    case "message":
      receive(turn, input.message);
      break;
    default:
      unreachable(input);
  }
  settleMembership(turn);
  return closeTurn(turn);
}

/**
 * Takes the place of a step whose writes the disk refused. Its input is dropped, like a lost message. A server that cannot
 * write neither leads nor campaigns, so it waits as a follower, and a majority with space can go on without it.
 */
export function refusedStep(state: RaftState, moment: Moment): Step {
  const turn = openTurn(state, moment);
  const leader = state.role.kind === "follower" ? state.role.leader : null;
  becomeFollower(turn, state.durable.term, leader, "disk_refused");
  drawElectionTimeout(turn);
  return closeTurn(turn);
}

function restart(state: RaftState, input: Extract<RaftInput, { kind: "restart" }>, moment: Moment): Step {
  const { config } = state;
  const isVoteLost = hasDefect(config, "raft_vote_lost_on_restart");
  const durable = isVoteLost ? { ...input.durable, votedFor: null } : input.durable;
  const turn = openTurn({ ...createRaft(config), durable }, moment);
  const { next } = turn;
  const { log, snapshot } = durable;
  Object.assign(next, configurationAt(log, lastIndexOf(log), configurationBefore(next)));
  turn.installed = snapshot ?? undefined;
  next.appliedIndex = snapshot?.index ?? 0;
  next.commitIndex = Math.max(next.appliedIndex, Math.min(input.commitIndex, lastIndexOf(log)));
  next.leaderSeenUs = moment.nowUs;
  // The seeded bug that loses the vote also loses the promise not to vote.
  const isBound = durable.term > 0 && !isVoteLost;
  next.boundUntilUs = isBound ? moment.nowUs + config.electionTimeoutMinUs : 0;
  const { lostIndex = 0 } = input;
  if (lostIndex > lastIndexOf(log)) next.loss = { index: lostIndex, term: durable.term };
  drawElectionTimeout(turn);
  return closeTurn(turn);
}

function tick(turn: Turn): void {
  if (turn.next.role.kind === "leader") tickLeader(turn);
  else if (turn.next.electionDeadlineUs <= turn.moment.nowUs) campaign(turn);
}

/** The rules about terms (figure 2, "All Servers"), then the message itself. */
function receive(turn: Turn, message: RaftMessage): void {
  const { term } = turn.next.durable;
  if (message.term < term && !isTakenForCurrent(turn, message)) {
    answerOutdated(turn, message);
    return;
  }
  const isRequest = message.kind === "request_vote" || message.kind === "pre_vote";
  if (message.term > term) {
    const isWanted = isRequest && message.isTransfer === true;
    if (isRequest && !isWanted && isLeaderAtWork(turn.next, turn.moment.nowUs)) return;
    if (announcesTerm(message)) {
      becomeFollower(turn, message.term, isFromLeader(message) ? message.from : null, "higher_term");
    }
  }
  dispatch(turn, message);
}

function dispatch(turn: Turn, message: RaftMessage): void {
  switch (message.kind) {
    case "request_vote":
    case "pre_vote":
      answerVoteRequest(turn, message);
      return;
    case "vote_reply":
      takeVoteReply(turn, message);
      return;
    case "append":
    case "heartbeat":
      takeAppend(turn, message);
      return;
    case "append_reply":
      takeAppendReply(turn, message);
      confirmReads(turn);
      return;
    case "snapshot":
      installSnapshot(turn, message);
      return;
    case "timeout_now":
      campaignNow(turn);
      return;
    default:
      unreachable(message);
  }
}

function isFromLeader({ kind }: RaftMessage): boolean {
  return kind === "append" || kind === "heartbeat" || kind === "snapshot";
}

/** A pre-vote and its grant carry a prospective term, which the receiver must not adopt. */
function announcesTerm(message: RaftMessage): boolean {
  if (message.kind === "pre_vote") return false;
  return !(message.kind === "vote_reply" && message.isPreVote && message.granted);
}

function isTakenForCurrent(turn: Turn, message: RaftMessage): boolean {
  if (message.kind !== "append" && message.kind !== "heartbeat") return false;
  return hasDefect(turn.next.config, "raft_old_term_append_accepted");
}

/** §5.1: a request of an older term is refused; the refusal tells the sender the newer term. */
function answerOutdated(turn: Turn, message: RaftMessage): void {
  const { config, durable } = turn.next;
  switch (message.kind) {
    case "request_vote":
    case "pre_vote": {
      const isPreVote = message.kind === "pre_vote";
      const reply = { from: config.id, term: durable.term, isPreVote, granted: false };
      send(turn, message.from, { kind: "vote_reply", ...reply });
      return;
    }
    case "append":
    case "heartbeat":
      appendReply(turn, message, { accepted: false, index: message.prevIndex });
      return;
    case "snapshot":
      appendReply(turn, message, { accepted: false, index: message.snapshot.index });
      return;
    case "vote_reply":
    case "append_reply":
    case "timeout_now":
      return;
    default:
      unreachable(message);
  }
}
