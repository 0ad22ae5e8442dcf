/** A user's voting policy. It is a module in the node's code, so that the agent's state and the scenario stay as they are. */

import { type Context, formatTerm, type Module, type Term } from "#beam/kernel/index.ts";
import { changesForPolicy } from "../tuning/processes/values.ts";
import type { Decision, Proposal } from "../variables/index.ts";
import type { Evaluation } from "./agent-state.ts";

export const VOTING_POLICY = "voting_policy";
const DECISIONS: readonly unknown[] = ["accept", "reject", "abstain"];

/** `definePlatform` documents these for users. */
interface Ballot {
  readonly agent: string;
  readonly proposer: string;
  readonly changes: readonly { readonly variable: string; readonly from: Term; readonly to: Term }[];
  readonly loss: { readonly current: number; readonly proposed: number; readonly margin: number } | null;
  readonly defaultDecision: Decision;
}

type Vote = Decision | { readonly decision: Decision; readonly reason: string };

export type VotingPolicy = (ballot: Ballot) => Vote;

export function votingPolicyModule(vote: VotingPolicy): Module {
  return { name: VOTING_POLICY, callbacks: { vote } };
}

interface Voter {
  readonly agent: string;
  readonly proposal: Proposal;
  readonly evaluation: Evaluation | undefined;
}

/** The built-in judgement, or what the policy makes of it where the scenario has one. */
export function withPolicy<J extends { readonly decision: Decision; readonly reason?: string }>(
  ctx: Context,
  judgement: J,
  { agent, proposal, evaluation }: Voter,
): J {
  const policy = ctx.code.get(VOTING_POLICY)?.callbacks as { readonly vote: VotingPolicy } | undefined;
  if (policy === undefined) return judgement;
  const vote = policy.vote({
    agent,
    proposer: proposal.proposer,
    changes: changesForPolicy(ctx, proposal),
    loss:
      evaluation === undefined
        ? null
        : { current: evaluation.currentLoss, proposed: evaluation.proposedLoss, margin: evaluation.margin },
    defaultDecision: judgement.decision,
  });
  const { decision, reason } =
    typeof vote === "object" && vote !== null ? vote : { decision: vote, reason: "voting policy" };
  if (DECISIONS.includes(decision) && typeof reason === "string") return { ...judgement, decision, reason };
  throw new Error(
    `vote must return "accept", "reject", "abstain" or { decision, reason }; got ${formatTerm(vote as Term)}`,
  );
}
