/**
 * How a platform agent votes: it lets the user's policy and its role revise its judgement of the
 * evidence, and sends it to the Raft log or, under a protocol, to whoever asked.
 */

import type { Context } from "#beam/kernel/index.ts";
import { type Comparison, verdictOf } from "#ml/learning/index.ts";
import { RAFT_LOG, traceSent } from "../coordination/index.ts";
import { publishAsAgent } from "../platform/model/publish.ts";
import {
  type Ballot,
  behaviourOf,
  contradicting,
  keyOfValues,
  NEW_PARTICIPANT,
  onMeasured,
  reportedJudgement,
  type Self,
  valuesOf,
} from "../protocols/index.ts";
import type { Proposal } from "../variables/index.ts";
import type { AgentState, Evaluation, JobResult, MeasuredComparison } from "./agent-state.ts";
import { castVote, judgementOf, sendVote, VOTES_KEPT } from "./core/index.ts";
import { roleOf } from "./role.ts";
import { CAST_VOTES, type CastVote } from "./vote-record.ts";
import { withPolicy } from "./voting-policy.ts";

const MILLIONTHS = 1_000_000;

type Judgement = ReturnType<typeof judgementOf>;

export function selfOf({ spec, incarnation, learnt }: AgentState): Self {
  const { lastAccuracy, lastLoss, validationLoss, tasks } = learnt;
  const losses = lastLoss === null || validationLoss === null ? [0] : [lastLoss, validationLoss];
  const profile = {
    // R² can be negative.
    accuracy: lastAccuracy === null ? null : Math.max(0, lastAccuracy),
    consistency: Math.max(...losses) > 0 ? Math.min(...losses) / Math.max(...losses) : null,
    tasks,
  };
  return { name: spec.id, incarnation, profile };
}

/** Goes on with the votes on this proposal that `deferVote` has held back. */
export function castDeferredVotes(ctx: Context, state: AgentState, proposalNumber: number): AgentState {
  const { deferredVotes = [] } = state;
  const due = deferredVotes.filter(({ proposal }) => proposal.number === proposalNumber);
  return due.reduce<AgentState>((next, vote) => finishVote(ctx, next, vote), {
    ...state,
    deferredVotes: deferredVotes.filter((vote) => !due.includes(vote)),
  });
}

export function finishVote(
  ctx: Context,
  state: AgentState,
  result: JobResult & { kind: "vote" },
): AgentState {
  if (state.isSuspended) return state;
  const { proposal, comparison } = result;
  const { id, number, changes } = proposal;
  const measured = evaluationOf(proposal, comparison);
  const voter = { agent: state.spec.id, proposal, evaluation: measured[0] };
  const reason = typeof comparison === "string" ? undefined : comparison.reason;
  const own = withPolicy(ctx, { ...judgementOf(comparison), ...(reason && { reason }) }, voter);
  const ballot = { proposal, decision: own.decision, ...(measured[0] && { evaluation: measured[0] }) };
  const deferred = roleOf(ctx).deferVote?.(ctx, state, ballot);
  if (deferred !== undefined) return { ...deferred, deferredVotes: [...(state.deferredVotes ?? []), result] };
  const { agent = state, ...revised } = roleOf(ctx).beforeVote?.(ctx, state, ballot) ?? {};
  const judgement = reportedJudgement(behaviourOf(ctx, state.spec.id), { ...own, ...revised });
  const voted = submitVote(ctx, agent, { proposal, comparison }, judgement);
  const next = { ...voted, evaluations: [...state.evaluations, ...measured].slice(-VOTES_KEPT) };
  const wanted = changes.map(({ variable, value }) => ({ variable, value }));
  const data = { proposal: id, number, changes: wanted, ...judgement, ...measured[0] };
  return publishAsAgent(ctx, next, "agent.voted", data);
}

export function submitVote(
  ctx: Context,
  agent: AgentState,
  { proposal, comparison }: Pick<JobResult & { kind: "vote" }, "proposal" | "comparison">,
  judgement: Judgement,
): AgentState {
  const cast: CastVote = {
    agent: agent.spec.id,
    atUs: ctx.now(),
    values: keyOfValues(valuesOf(proposal)),
    decision: judgement.decision,
    reason: judgement.reason,
    evaluation: evaluationOf(proposal, comparison)[0] ?? null,
  };
  ctx.observe(CAST_VOTES, proposal.number, cast);
  return proposal.protocol === undefined
    ? voteInLog(ctx, agent, proposal, judgement)
    : voteInSession(ctx, agent, proposal, ballotOf(agent, judgement, comparison));
}

function voteInLog(ctx: Context, state: AgentState, proposal: Proposal, judgement: Judgement): AgentState {
  const from = state.spec.id;
  const voted = castVote(ctx, state, proposal, () => judgement);
  traceSent(ctx, proposal.number, { from, to: [RAFT_LOG], kind: "vote", detail: judgement.decision });
  const vote = voted.votes.at(-1);
  if (vote !== undefined && behaviourOf(ctx, from) === "equivocating") sendVote(ctx, contradicting(vote));
  return voted;
}

function voteInSession(ctx: Context, state: AgentState, proposal: Proposal, ballot: Ballot): AgentState {
  return {
    ...state,
    participant: onMeasured(ctx, selfOf(state), state.participant ?? NEW_PARTICIPANT, { proposal, ballot }),
  };
}

function ballotOf(
  { spec, incarnation }: AgentState,
  judgement: Judgement,
  comparison: Comparison | string,
): Ballot {
  const { decision, score } = judgement;
  const scored = typeof comparison !== "string" && comparison.kind === "scored" ? comparison : undefined;
  // After a divergence there is no loss to compare with, and the score is at its limit.
  const gain = Math.max(-1, Math.min(1, score / Math.max(1, scored?.baseLoss ?? 1)));
  const isIndifferent =
    scored !== undefined && scored.score === score && verdictOf(scored) === "no_difference";
  const objects = decision === "reject" && !isIndifferent;
  // The log takes a reason of 1 to 200 characters, and would refuse the whole result for one that a policy made longer.
  const reason = judgement.reason.slice(0, 200) || "no reason given";
  return { agent: spec.id, incarnation, decision, score, reason, margin: scored?.margin ?? 0, gain, objects };
}

/** Empty when there are no two losses to compare, as after a divergence. */
function evaluationOf(proposal: Proposal, comparison: MeasuredComparison | string): Evaluation[] {
  if (typeof comparison === "string" || comparison.kind !== "scored") return [];
  const { baseLoss, score, margin } = comparison;
  if (baseLoss === undefined) return [];
  const [currentLoss, proposedLoss] = [baseLoss / MILLIONTHS, (baseLoss - score) / MILLIONTHS];
  const amended = proposal.protocol !== undefined && { values: keyOfValues(valuesOf(proposal)) };
  return [
    {
      proposal: proposal.id,
      currentLoss,
      proposedLoss,
      margin: margin / MILLIONTHS,
      ...comparison.measured,
      ...amended,
    },
  ];
}
