/**
 * How a learning agent judges a proposal: it trains two copies of its own model for a few steps, one with the current
 * and one with the proposed value, and compares them on held-out rows. It accepts only what it has measured to be better.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { type Comparison, compareValues, type StepOptions, verdictOf } from "#ml/learning/index.ts";
import { type AgentVote, VARIABLES } from "../../coordination/index.ts";
import type { Decision, Proposal } from "../../variables/index.ts";
import { getDataset } from "./dataset-resource.ts";
import { type LearnerState, optionsOf, optionsWith, VOTES_KEPT } from "./learner-state.ts";

/** Runs in the agent's process, and returns the vote to send to the Raft log in place of the given one. */
export type VoteRule = (vote: AgentVote) => AgentVote;

/** Each rule gets what the one before it returned. The command rules of the log's client follow. */
export const VOTE_RULES = defineHook<VoteRule>("vote_rules");

/** Offered each vote after the rules. One that returns true has taken it over, and passes it to `deliverVote` or drops it. */
export const VOTE_TRANSPORTS = defineHook<(ctx: Context, vote: AgentVote) => boolean>("vote_transports");

/** It may answer `PENDING`, and must then see to it that the agent asks again. */
export type TrainingComparison = (
  ctx: Context,
  state: LearnerState,
  request: { readonly current: StepOptions; readonly proposed: StepOptions; readonly isForVote: boolean },
) => Comparison;

/** Replaces the comparison of two copies of the agent's own model, where that does not show what a value will do. */
export const TRAINING_COMPARISON = defineHook<TrainingComparison>("training_comparison");

export function sendVote(ctx: Context, own: AgentVote): void {
  const vote = VOTE_RULES.valuesIn(ctx).reduce((sent, rule) => rule(sent), own);
  if (!VOTE_TRANSPORTS.valuesIn(ctx).some((take) => take(ctx, vote))) deliverVote(ctx, vote);
}

/** The node's variables server submits it to the log, and asks the agent again as long as it has none. */
export function deliverVote(ctx: Context, vote: AgentVote): void {
  cast(ctx, VARIABLES, ["vote", vote]);
}

/** Sends the agent's vote. `judge` is called only the first time: a vote never changes. */
export function castVote<S extends LearnerState>(
  ctx: Context,
  state: S,
  proposal: Proposal,
  judge: () => Judgement,
): S {
  const known = state.votes.find((vote) => vote.proposal === proposal.id);
  const vote = known ?? { ...idOf(state), proposal: proposal.id, ...judge() };
  sendVote(ctx, vote);
  return known === undefined ? { ...state, votes: [...state.votes, vote].slice(-VOTES_KEPT) } : state;
}

/** Compares two settings from the agent's current model. The caller spends the virtual time that it takes. */
export function compareUntimed(
  ctx: Context,
  state: LearnerState,
  current: StepOptions,
  proposed: StepOptions,
): Comparison {
  const [other] = TRAINING_COMPARISON.valuesIn(ctx);
  if (other !== undefined) return other(ctx, state, { current, proposed, isForVote: false });
  const { spec, learnt } = state;
  const { config } = spec;
  const { model, cursor } = learnt;
  return compareValues(
    {
      model,
      cursor,
      current,
      proposed,
      dataset: getDataset(ctx, config.dataset),
      heldOut: getDataset(ctx, config.heldOut),
    },
    createPrng("comparison", ctx.draw(`agent:${spec.id}`)),
  );
}

type Judgement = Pick<AgentVote, "decision" | "score" | "reason">;

/** Compares the proposed values with the current ones, or says why that cannot be done. The caller spends the time. */
export function measureProposal(ctx: Context, state: LearnerState, proposal: Proposal): Comparison | string {
  const options = optionsOf(state);
  if (options === undefined) return "no learning rate yet";
  let current: StepOptions | undefined = options;
  let proposed: StepOptions | undefined = options;
  for (const { variable, baseValue, value } of proposal.changes) {
    current = current && optionsWith(current, variable, baseValue as Term);
    proposed = proposed && optionsWith(proposed, variable, value as Term);
  }
  if (current === undefined || proposed === undefined) return "not measurable by training";
  const [other] = TRAINING_COMPARISON.valuesIn(ctx);
  return (
    other?.(ctx, state, { current, proposed, isForVote: true }) ??
    compareUntimed(ctx, state, current, proposed)
  );
}

/** What a measurement means as a vote. */
export function judgementOf(comparison: Comparison | string): Judgement {
  if (typeof comparison === "string") return abstention(comparison);
  if (comparison.kind === "abstained") return abstention("both values diverge");
  const { score } = comparison;
  switch (verdictOf(comparison)) {
    case "better":
      return { decision: "accept", score, reason: "measured better" };
    case "worse":
      return { decision: "reject", score, reason: "measured worse" };
    case "no_difference":
      return { decision: "reject", score, reason: "no measurable gain" };
    case "unknown":
      return abstention("not measurable");
  }
}

function abstention(reason: string): {
  readonly decision: Decision;
  readonly score: 0;
  readonly reason: string;
} {
  return { decision: "abstain", score: 0, reason };
}

function idOf({ spec, incarnation }: LearnerState) {
  return { agent: spec.id, incarnation };
}
