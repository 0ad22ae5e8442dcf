/**
 * A role: what a scenario built on the platform adds to every agent. It is a module in the node's code, so agents without
 * one keep their state and behaviour.
 */

import type { Context, Module, Term } from "../../../engine/kernel/index.ts";
import type { Decision, Proposal } from "../../../platform/mabeam/variables/index.ts";
import type { AgentState, Candidate, Evaluation, TrialResult } from "./agent-state.ts";
import { queueJob } from "./jobs.ts";

const AGENT_ROLE = "agent_role";

/**
 * Every callback runs in the agent's process and never waits. A role keeps its data in `agent.role`, or in
 * `agent.learnt.role` if it is to be saved and replicated with the agent's checkpoints.
 */
export interface AgentRole {
  onStart?(ctx: Context, agent: AgentState): AgentState;
  /** Undefined for a message that is not the role's. */
  onMessage?(ctx: Context, message: Term, agent: AgentState): AgentState | undefined;
  /** False skips the training task that is due. */
  mayTrain?(ctx: Context, agent: AgentState): boolean;
  afterTask?(ctx: Context, agent: AgentState): AgentState;
  /** False skips the exchange of models with a peer after a task. */
  mayShare?(ctx: Context, agent: AgentState): boolean;
  /** A candidate of undefined counts as a failed trial, without its cost. */
  beforeTrial?(
    ctx: Context,
    agent: AgentState,
    candidate: Candidate,
  ): { readonly agent: AgentState; readonly candidate: Candidate | undefined };
  afterTrial?(ctx: Context, agent: AgentState, result: TrialResult): AgentState;
  /** After the agent has measured a proposal. Undefined keeps its decision. A protocol that amends proposals calls it for each value it tries. */
  beforeVote?(
    ctx: Context,
    agent: AgentState,
    ballot: { readonly proposal: Proposal; readonly decision: Decision; readonly evaluation?: Evaluation },
  ): { readonly agent: AgentState; readonly decision: Decision; readonly reason?: string } | undefined;
}

export function roleModule(role: AgentRole): Module {
  return { name: AGENT_ROLE, callbacks: role };
}

const NO_ROLE: AgentRole = {};

export function roleOf(ctx: Context): AgentRole {
  return (ctx.code.get(AGENT_ROLE)?.callbacks as AgentRole | undefined) ?? NO_ROLE;
}

/** Spends the virtual time of `flops` among the agent's other jobs, and then hands `message` to the role's `onMessage`. */
export function computeThen(ctx: Context, agent: AgentState, flops: number, message: Term): AgentState {
  return queueJob(ctx, agent, flops, { kind: "role", message });
}
