/** Asks a user's behaviour for its vote, and checks the answer. */

import type { Context, Term } from "../../engine/kernel/index.ts";
import {
  type AgentRole,
  type AgentState,
  changesForPolicy,
  NO_REASON,
} from "../../platform/cluster/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { AgentFacts } from "../feature-options.ts";
import type { Behaviour } from "./agent-options.ts";
import { requireTypes, withoutWaiting } from "./options.ts";

const DECISIONS: readonly unknown[] = ["accept", "reject", "abstain"];
/** The maximum length of a vote's reason. The Raft log refuses a vote with a longer one. */
const REASON_LENGTH_MAX = 200;

type BeforeVote = NonNullable<AgentRole["beforeVote"]>;
type Vote = NonNullable<ReturnType<NonNullable<Behaviour["onVote"]>>>;

interface Question {
  readonly where: string;
  readonly feature: string;
  readonly agent: AgentState;
  readonly measured: Parameters<BeforeVote>[2];
}

/** Runs `ask` as a callback of the agent. What `ask` returns is the next state. */
type AsCallback = (ask: (ctx: Context, state: Term, facts: AgentFacts) => Term) => AgentState;

export function voteOf(
  ctx: Context,
  behaviour: Behaviour,
  { where, feature, agent, measured }: Question,
  asCallback: AsCallback,
): ReturnType<BeforeVote> {
  const { proposal, evaluation } = measured;
  // A user's own agent has usually measured nothing, and would always abstain.
  const isUnmeasured =
    agent.spec.kind !== undefined && evaluation === undefined && measured.decision === "abstain";
  const decision = isUnmeasured ? "accept" : measured.decision;
  if (behaviour.onVote === undefined)
    return isUnmeasured ? { agent, decision, reason: "has no objection" } : undefined;
  const ballot = { proposer: proposal.proposer, changes: changesForPolicy(ctx, proposal), decision };
  let vote: Vote = {};
  const next = asCallback((own, state, facts) => {
    vote = checkedVote(where, behaviour.onVote?.(own, ballot, state, facts));
    return vote.state;
  });
  const chosen = vote.decision ?? decision;
  const otherwise = isUnmeasured ? NO_REASON : chosen === decision ? undefined : `decided by ${feature}`;
  const reason = vote.reason || otherwise;
  return { agent: next, decision: chosen, ...(reason && { reason: reason.slice(0, REASON_LENGTH_MAX) }) };
}

function checkedVote(where: string, vote: Vote = {}): Vote {
  if (typeof vote === "string")
    throw new Error(`${where} must return an object, such as { decision: "${vote}" }`);
  refuseUnknown(`${where}'s result`, withoutWaiting(where, vote), ["state", "decision", "reason"]);
  requireTypes(where, vote, "string", ["reason"]);
  if (vote.decision === undefined || DECISIONS.includes(vote.decision)) return vote;
  throw new Error(
    `${where}: the decision must be "accept", "reject" or "abstain"; got ${String(vote.decision)}`,
  );
}
