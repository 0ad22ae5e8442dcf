/**
 * A role: what a feature adds to every agent. The roles of a run are chained into one module of the node's code, so agents
 * without one keep their state and behaviour.
 */

import type { Context, Module, Term } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { virtualDurationUs } from "#ml/learning/index.ts";
import type { Decision, Proposal } from "../variables/index.ts";
import type { AgentState, Candidate, Checkpoint, Evaluation, RoleWork, TrialResult } from "./agent-state.ts";
import type { AgentSpec } from "./core/index.ts";
import { isHeld, queueJob, withJobFirst } from "./jobs.ts";

const AGENT_ROLE = "agent_role";

/** Asked before an agent's process does anything. If one says no, its start returns `ignore`, and its supervisor gives it up. */
export const MAY_START_AGENT = defineHook<(ctx: Context, spec: AgentSpec) => boolean>("may_start_agent");

type MeasuredBallot = {
  readonly proposal: Proposal;
  readonly decision: Decision;
  readonly evaluation?: Evaluation;
};

/**
 * Every callback runs in the agent's process and never waits. A role keeps its data in a `roleState`. With several roles, each
 * gets the agent, candidate and decision that the one before it returned; the first that takes a message or says no ends the chain.
 */
export interface AgentRole {
  /**
   * The role trains the agent's model itself, in place of the platform's tasks and exchanges. It asks `mayTrain` before each
   * piece of training and calls `afterTask` after it, so other roles see these as tasks. Their changes to the model are dropped.
   */
  readonly ownsModel?: boolean;
  onStart?(ctx: Context, agent: AgentState): AgentState;
  /** Undefined for a message that is not the role's. */
  onMessage?(ctx: Context, message: Term, agent: AgentState): AgentState | undefined;
  /** A message that neither a role nor the agent itself has taken. Every role gets it. */
  onOtherMessage?(ctx: Context, message: Term, agent: AgentState): AgentState;
  /** False skips the training task that is due. */
  mayTrain?(ctx: Context, agent: AgentState): boolean;
  /** True makes the task after the one that is starting train on the same examples (data echoing). */
  echoesNext?(ctx: Context, agent: AgentState): boolean;
  afterTask?(ctx: Context, agent: AgentState): AgentState;
  /** The agent's present model is the one that it has just validated. */
  afterValidation?(ctx: Context, agent: AgentState): AgentState;
  /** False forbids averaging the agent's model with its peers', by the platform and by other roles. */
  mayShare?(ctx: Context, agent: AgentState): boolean;
  /** False skips only the platform's exchange of models after a task, for a role that has its own. */
  mayGossip?(ctx: Context, agent: AgentState): boolean;
  /** A candidate of undefined counts as a failed trial, without its cost. */
  beforeTrial?(
    ctx: Context,
    agent: AgentState,
    candidate: Candidate,
  ): { readonly agent: AgentState; readonly candidate: Candidate | undefined };
  afterTrial?(ctx: Context, agent: AgentState, result: TrialResult): AgentState;
  /**
   * The log has rolled back this proposal, and the agent has taken back its model from before it. A role that owns the model
   * brings that model back for the whole team.
   */
  afterRestore?(ctx: Context, agent: AgentState, proposal: string): AgentState;
  /** Before each measurement of a proposal, under any protocol. A reason makes the agent abstain instead. */
  declineVote?(
    ctx: Context,
    agent: AgentState,
    proposal: Proposal,
  ): { readonly agent: AgentState; readonly reason: string } | undefined;
  /** Whether `admitJob` would admit this work now. */
  mayCompute?(ctx: Context, agent: AgentState, work: RoleWork): boolean;
  /** Sees every `computeThen`, in order. A role that does not admit a job must call `admitHeldJobs` later, and is asked again then. */
  admitJob?(
    ctx: Context,
    agent: AgentState,
    work: RoleWork,
  ): { readonly agent: AgentState; readonly isAdmitted: boolean };
  /** After a measurement, and before `beforeVote`. A role that returns an agent holds the vote back, and must call `castDeferredVotes`. It is asked again then. */
  deferVote?(ctx: Context, agent: AgentState, ballot: MeasuredBallot): AgentState | undefined;
  /** After the agent has measured a proposal. Undefined keeps its decision. A protocol that amends proposals calls it for each value it tries. */
  beforeVote?(
    ctx: Context,
    agent: AgentState,
    ballot: MeasuredBallot,
  ): { readonly agent: AgentState; readonly decision: Decision; readonly reason?: string } | undefined;
}

/** One role's data in an agent. `saved` is stored and replicated with the agent's checkpoints; `live` ends with the process. */
export interface RoleState<Live, Saved> {
  live(agent: AgentState): Live | undefined;
  withLive(agent: AgentState, value: Live): AgentState;
  saved(checkpoint: Checkpoint): Saved | undefined;
  withSaved(agent: AgentState, value: Saved): AgentState;
}

/** `field` names the data in the agent's state and checkpoint, so it must be no other role's, and none of the agent's own. */
export function roleState<Live = never, Saved = never>(field: string): RoleState<Live, Saved> {
  const read = <T>(holder: object): T | undefined => (holder as Readonly<Record<string, T>>)[field];
  return {
    live: read,
    withLive: (agent, value) => ({ ...agent, [field]: value }),
    saved: read,
    withSaved: (agent, value) => ({ ...agent, learnt: { ...agent.learnt, [field]: value } }),
  };
}

export function roleModule(role: AgentRole): Module {
  return { name: AGENT_ROLE, callbacks: role };
}

const NO_ROLE: AgentRole = {};

export function roleOf(ctx: Pick<Context, "code">): AgentRole {
  return (ctx.code.get(AGENT_ROLE)?.callbacks as AgentRole | undefined) ?? NO_ROLE;
}

export function mayShareModel(ctx: Context, agent: AgentState): boolean {
  const role = roleOf(ctx);
  return role.ownsModel !== true && role.mayShare?.(ctx, agent) !== false;
}

/** Spends the virtual time of `flops` among the agent's other jobs, and then hands `message` to the role's `onMessage`. */
export function computeThen(ctx: Context, agent: AgentState, flops: number, message: Term): AgentState {
  const result = { kind: "role", message } as const;
  if (roleOf(ctx).admitJob === undefined) return queueJob(ctx, agent, flops, result);
  return admitHeldJobs(ctx, {
    ...agent,
    jobs: [...agent.jobs, { leftUs: 0, result, held: { flops, message } }],
  });
}

/** `computeThen` for work with a short deadline: it interrupts the agent's other jobs. */
export function computeFirst(ctx: Context, agent: AgentState, flops: number, message: Term): AgentState {
  const queued = computeThen(ctx, agent, flops, message);
  const job = queued.jobs.find(({ result }) => result.kind === "role" && result.message === message);
  return job === undefined ? queued : withJobFirst(queued, job);
}

/** False if `computeThen` would have to wait, as on a device with a low battery. Work with a deadline is better skipped then. */
export function canComputeNow(ctx: Context, agent: AgentState, flops: number, message: Term = null): boolean {
  return !agent.jobs.some(isHeld) && roleOf(ctx).mayCompute?.(ctx, agent, { flops, message }) !== false;
}

/** Spends the virtual time of a short computation in the running handler. Undefined if the agent cannot afford it now. */
export function computeNow(ctx: Context, agent: AgentState, flops: number): AgentState | undefined {
  if (!canComputeNow(ctx, agent, flops)) return undefined;
  ctx.spend(virtualDurationUs(flops, agent.spec.config.flopsPerSecond));
  return roleOf(ctx).admitJob?.(ctx, agent, { flops, message: null }).agent ?? agent;
}

/** Starts the held jobs in order, as far as the roles admit them. */
export function admitHeldJobs(ctx: Context, before: AgentState): AgentState {
  const job = before.jobs.find(isHeld);
  if (job?.held === undefined) return before;
  const { agent = before, isAdmitted = true } = roleOf(ctx).admitJob?.(ctx, before, job.held) ?? {};
  if (!isAdmitted) return agent;
  const rest = { ...agent, jobs: agent.jobs.filter((other) => other !== job) };
  return admitHeldJobs(ctx, queueJob(ctx, rest, job.held.flops, job.result));
}

/** For a role that owns the model: begins a trial if one is due, as the end of a platform task does. */
export function requestTrialIfDue(ctx: Context, { spec, learnt, trials }: AgentState): void {
  if (spec.config.trialEveryTasks > 0 && learnt.tasks >= trials.dueTask) ctx.send(ctx.self, "trial");
}
