/** How an update fits in with the agent's other work. */

import { type Context, isTagged, type Term } from "../../../engine/kernel/index.ts";
import { type AgentState, computeFirst, computeThen } from "../../../platform/cluster/index.ts";
import { FEDERATION, STRAGGLE, WAITS_IN_LINE } from "./names.ts";

export interface Workload {
  /** How soon an agent that may not train yet tries again in the same round; null if it does not. */
  readonly retryUs: number | null;
  /** Whether the agents' own search may switch to Adam. */
  readonly searchesAdam: boolean;
  /** Whether the agent skips this round. */
  isBusy(agent: AgentState): boolean;
  stepsOf(agent: AgentState, localSteps: number, batchSize: number): number;
  compute(ctx: Context, agent: AgentState, flops: number, answer: Term): AgentState;
}

export function isUpdate({ result }: AgentState["jobs"][number]): boolean {
  return result.kind === "role" && [FEDERATION, STRAGGLE].some((tag) => isTagged(result.message, tag));
}

export const WORKLOAD: Workload = {
  // A permit, a bought slot or an invocation seldom comes at the very moment of a request.
  retryUs: 50_000,
  // Adam starts afresh in each round, so its steps never get small. It wins a short trial, and ends less accurate.
  searchesAdam: false,
  // On a slow node it skips rounds instead of queueing them, which also leaves time for its other jobs.
  isBusy: ({ jobs }) => jobs.some(isUpdate),
  // A round has a budget of examples, as a task has. Otherwise a larger batch would win every trial by training more.
  stepsOf: ({ spec }, localSteps, batchSize) =>
    Math.max(1, Math.floor((localSteps * spec.initial.batchSize) / batchSize)),
  // An update has the shortest deadline of an agent's jobs.
  compute: (ctx, agent, flops, answer) =>
    (ctx.hasDefect(WAITS_IN_LINE) ? computeThen : computeFirst)(ctx, agent, flops, answer),
};
