/**
 * An agent holds each vote back for a moment after its measurement. If students vote for it meanwhile, it casts their majority;
 * otherwise, and on a tie, its own decision. Who plays which agent is the presenter's business, and unknown here.
 */

import { type Context, isTagged, type ObservationLog, type Term } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import {
  type AgentRole,
  type AgentState,
  castDeferredVotes,
  type Evaluation,
  roleState,
} from "#mabeam/platform/index.ts";
import type { Decision } from "#mabeam/variables/index.ts";
import { IGNORES_STUDENTS, majorityOf, STUDENTS_VOTE, type StudentVotes } from "./names.ts";

/** Below the 400 ms that protocols wait beyond a majority, so that agents without students are still heard. */
export const WAIT_US = 380_000;
/** From the first student's vote. The inputs of one hold are microseconds apart. */
const COLLECT_US = 10_000;
const WAIT_OVER = "students_wait_over";
const BALLOTS_KEPT = 8;

/** By the run's time. */
export const MEASUREMENTS: ObservationLog = { name: "classroom_measurements", keysKept: 64 };
/** By proposal number. */
export const STUDENT_BALLOTS: ObservationLog = { name: "classroom_ballots", keysKept: 200 };

export type Measurement = {
  readonly proposal: number;
  readonly agent: string;
  readonly decision: Decision;
  readonly evaluation: Evaluation | null;
};

/** The votes that an agent had when its wait ended. */
export type StudentBallot = StudentVotes & { readonly agent: string; readonly incarnation: number };

type Ballot = StudentVotes & { readonly proposal: number; readonly stage: "measuring" | "waiting" | "cast" };

const BALLOTS = roleState<readonly Ballot[]>("studentBallots");

function ballotOn(agent: AgentState, proposal: number): Ballot {
  const known = BALLOTS.live(agent)?.find((one) => one.proposal === proposal);
  return known ?? { proposal, stage: "measuring", accept: [], reject: [] };
}

/** A waiting ballot is never dropped, because its vote would never be cast. */
function withBallot(agent: AgentState, ballot: Ballot): AgentState {
  const all = [...(BALLOTS.live(agent) ?? []).filter(({ proposal }) => proposal !== ballot.proposal), ballot];
  const kept = all.filter(({ stage }, at) => stage === "waiting" || at >= all.length - BALLOTS_KEPT);
  return BALLOTS.withLive(agent, kept);
}

function hasVotes({ accept, reject }: StudentVotes): boolean {
  return accept.length + reject.length > 0;
}

/** Students are asked once for a proposal. Their decision also holds for the values to which a protocol amends it. */
export const deferVote: NonNullable<AgentRole["deferVote"]> = (ctx, agent, measured) => {
  const { proposal, decision, evaluation = null } = measured;
  const ballot = ballotOn(agent, proposal.number);
  if (ballot.stage !== "measuring") return ballot.stage === "waiting" ? agent : undefined;
  const measurement: Measurement = { proposal: proposal.number, agent: agent.spec.id, decision, evaluation };
  ctx.observe(MEASUREMENTS, "now", measurement);
  ctx.sendAfter(hasVotes(ballot) ? COLLECT_US : WAIT_US, ctx.self, [WAIT_OVER, proposal.number]);
  return withBallot(agent, { ...ballot, stage: "waiting" });
};

export const voteAsStudents: NonNullable<AgentRole["beforeVote"]> = (ctx, agent, { proposal }) => {
  const ballot = ballotOn(agent, proposal.number);
  const decision = majorityOf(ballot);
  if (decision === undefined || ctx.hasDefect(IGNORES_STUDENTS)) return undefined;
  return {
    agent,
    decision,
    reason: `students: ${ballot.accept.length} for, ${ballot.reject.length} against`,
  };
};

type Votes = readonly [proposal: number, decision: keyof StudentVotes, students: readonly number[]];

export function onBallotMessage(ctx: Context, message: Term, agent: AgentState): AgentState | undefined {
  if (isTagged(message, WAIT_OVER)) return endWait(ctx, agent, ballotOn(agent, Number(message[1])));
  if (!isTagged(message, STUDENTS_VOTE) || !Array.isArray(message[1])) return undefined;
  return takeVotes(ctx, agent, message[1] as unknown as Votes, Number(message[2]));
}

/** A student's first vote binds. */
function takeVotes(ctx: Context, agent: AgentState, votes: Votes, inputSeq: number): AgentState {
  const [proposal, decision, students] = votes;
  const ballot = ballotOn(agent, proposal);
  const fresh = [...new Set(students)].filter((one) => ![...ballot.accept, ...ballot.reject].includes(one));
  if (ballot.stage === "cast" || fresh.length === 0) {
    const who = ballot.stage === "cast" ? `${agent.spec.id} has` : "these students have";
    ctx.reportOutcome(inputSeq, `${who} already voted on proposal ${proposal}`);
    return agent;
  }
  ctx.reportOutcome(inputSeq);
  if (ballot.stage === "waiting" && !hasVotes(ballot))
    ctx.sendAfter(COLLECT_US, ctx.self, [WAIT_OVER, proposal]);
  return withBallot(agent, { ...ballot, [decision]: [...ballot[decision], ...fresh] });
}

function endWait(ctx: Context, agent: AgentState, ballot: Ballot): AgentState {
  if (ballot.stage !== "waiting") return agent;
  const { proposal, accept, reject } = ballot;
  const { id } = agent.spec;
  if (hasVotes(ballot) && !agent.isSuspended) {
    ctx.observe(STUDENT_BALLOTS, proposal, { agent: id, incarnation: agent.incarnation, accept, reject });
    const counts = { accept: accept.length, reject: reject.length };
    const decision = majorityOf(ballot) ?? "tie";
    record(ctx, "classroom.students_decided", { agent: id, proposal, decision, ...counts });
  }
  return castDeferredVotes(ctx, withBallot(agent, { ...ballot, stage: "cast" }), proposal);
}
