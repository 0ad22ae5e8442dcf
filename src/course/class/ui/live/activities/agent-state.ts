/** Be an agent: who plays which agent, the open ballot's votes, and what each phone is told. */

import type { BallotAssigns, SeatAssigns } from "#worker/assigns/classroom.ts";
import {
  type AgentMessage,
  type AgentOwn,
  type AgentShared,
  type Choice,
  VOTE_WORDS,
} from "../../../model/activities/agent.ts";
import type { Student } from "../../../model/presenter.ts";

export interface Round {
  readonly id: number;
  /** Tells the ballot from those of other runs. */
  readonly key: string;
  readonly ballot: BallotAssigns;
  readonly leftSeconds: number;
  /** By student. */
  readonly votes: Readonly<Record<number, Choice>>;
}

export interface AgentsState {
  readonly isOpen: boolean;
  readonly seconds: number;
  readonly agents: readonly string[];
  readonly rounds: number;
  readonly round: Round | null;
  readonly last: BallotAssigns | null;
}

export const NO_ROUNDS: AgentsState = {
  isOpen: false,
  seconds: 20,
  agents: [],
  rounds: 0,
  round: null,
  last: null,
};

/** Students take the agents in turn, so a student keeps an agent whoever else comes or goes. */
export function agentOf({ agents }: AgentsState, student: number): string | null {
  return agents[(student - 1) % agents.length] ?? null;
}

/** In the open ballot. Undefined if the student's agent cannot vote in it. */
export function seatOf(state: AgentsState, student: number): SeatAssigns | undefined {
  const agent = agentOf(state, student);
  return state.round?.ballot.seats.find((seat) => seat.agent === agent && !seat.isDown);
}

/** Those who can vote in the open ballot, and those who have: a vote still counts after its student has left or was removed. */
export function electorsOf(state: AgentsState, students: readonly Student[]): readonly number[] {
  const able = students.filter(({ number, isOnline }) => isOnline && seatOf(state, number));
  const voted = Object.keys(state.round?.votes ?? {}).map(Number);
  return [...new Set([...able.map(({ number }) => number), ...voted])].sort((a, b) => a - b);
}

export function parseVote(raw: unknown): AgentMessage | undefined {
  const { round, choice } = Object(raw) as Record<string, unknown>;
  return typeof round === "number" && (choice === "accept" || choice === "reject")
    ? { round, choice }
    : undefined;
}

/** A student's first vote binds, as an agent's does. */
export function receiveVote(state: AgentsState, student: number, message: AgentMessage): AgentsState {
  const { round } = state;
  if (round?.id !== message.round || round.leftSeconds <= 0 || student in round.votes) return state;
  if (seatOf(state, student) === undefined) return state;
  return { ...state, round: { ...round, votes: { ...round.votes, [student]: message.choice } } };
}

/** Counts the votes that were cast, also those that came after the outcome was certain. */
export function resultText({ outcome, seats }: BallotAssigns): string {
  if (outcome === "open") return "is being counted";
  if (outcome === "expired") return "ended without a decision";
  const count = (choice: Choice): number => seats.filter(({ cast }) => cast === choice).length;
  const late = seats.filter(
    ({ cast, isCounted }) => cast !== null && cast !== "abstain" && !isCounted,
  ).length;
  const note = late === 0 ? "" : ` (${late} of them after the decision)`;
  return `was ${outcome}: ${count("accept")} for, ${count("reject")} against${note}`;
}

export function sharedOfAgents({ isOpen, round, last }: AgentsState): AgentShared | null {
  if (!isOpen) return null;
  const closed = last && { proposal: last.proposal, changes: last.changes, result: resultText(last) };
  if (round === null) return { open: null, last: closed };
  const { proposal, changes, metric, isMaximized } = round.ballot;
  const { id, leftSeconds } = round;
  return { open: { proposal, changes, metric, isMaximized, round: id, leftSeconds }, last: closed };
}

export function ownOfAgents(state: AgentsState, student: number): AgentOwn {
  const agent = agentOf(state, student);
  const seat = seatOf(state, student);
  return {
    agent,
    seat: seat === undefined ? null : { measured: seat.measured, own: seat.own },
    choice: state.round?.votes[student] ?? null,
    report: state.last === null || agent === null ? "" : reportOf(state.last, agent, student),
  };
}

const CERTAIN = "The outcome was certain before that vote arrived.";
const LATE = { accepted: CERTAIN, rejected: CERTAIN, expired: "That vote did not arrive in time." };

function reportOf({ seats, outcome }: BallotAssigns, agent: string, student: number): string {
  const hasVoted = ({ accept, reject }: SeatAssigns): boolean =>
    accept.includes(student) || reject.includes(student);
  const seat = seats.find(hasVoted) ?? seats.find((one) => one.agent === agent);
  if (seat === undefined || seat.isDown) return `${agent} was down, and did not vote.`;
  if (seat.cast === null) return `${agent} has not voted.`;
  const voted = `${seat.agent} voted ${VOTE_WORDS[seat.cast]}`;
  const late = seat.isCounted || outcome === "open" ? "" : ` ${LATE[outcome]}`;
  const [ayes, noes] = [seat.accept.length, seat.reject.length];
  if (ayes + noes === 0) return `No vote of yours arrived in time, so ${voted} by itself.${late}`;
  const yours = hasVoted(seat)
    ? `You voted ${seat.accept.includes(student) ? "for" : "against"}`
    : "No vote of yours arrived in time";
  if (ayes === noes) return `${yours}. Your group tied, so ${voted} by itself.${late}`;
  if (ayes + noes === 1 && hasVoted(seat)) return `${yours}, and ${voted}.${late}`;
  return `${yours}. Your group was ${ayes} for and ${noes} against, and ${voted}.${late}`;
}
