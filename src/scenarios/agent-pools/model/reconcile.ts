/** The leader's reconciliation: from the agreed state and the roster, the next step for each agent. Pure. */

import type { LifecycleRequest } from "#mabeam/platform/index.ts";
import { AGENT_TYPES, type AgentType } from "./agent-types.ts";
import type { Command } from "./machine.ts";
import {
  type Hold,
  type LocalCopy,
  type PoolMember,
  policyOf,
  recordOf,
  type WorkloadState,
} from "./workload-state.ts";

/** A change of an agent's hold, or a request to the platform's roster. */
export type Step =
  Extract<Command, { verb: "hold" }> | Exclude<LifecycleRequest, { verb: "add" | "migrate" }>;

/** An agent on its way to standby takes no new jobs, and has this long to finish those that it holds. */
const DRAIN_US = 1_000_000;

export function reconcile(copy: LocalCopy, nowUs: number): readonly Step[] {
  return [
    ...copy.members.flatMap((member) => stepOf(copy.state, member, nowUs) ?? []),
    ...AGENT_TYPES.flatMap((pool) => resize(copy, pool, nowUs)),
  ];
}

export function isInService(state: WorkloadState, { agent, status }: PoolMember): boolean {
  return (status === "running" || status === "migrating") && recordOf(state, agent).hold === null;
}

export function isOnStandby(state: WorkloadState, { agent }: PoolMember): boolean {
  return recordOf(state, agent).hold?.reason === "standby";
}

function resize({ state, members }: LocalCopy, pool: AgentType, nowUs: number): readonly Step[] {
  const own = members.filter(({ type }) => type === pool);
  const wanted = state.comparison === null ? state.variables.pool_size.value[pool] : own.length;
  const serving = own.filter((member) => isInService(state, member));
  if (serving.length <= wanted) {
    const standby = own.filter((member) => isOnStandby(state, member)).slice(0, wanted - serving.length);
    return standby.flatMap(({ agent }): Step[] =>
      recordOf(state, agent).hold?.isApplied === true ? [{ verb: "start", agent }] : [],
    );
  }
  // One at a time and from the fullest node, so that the agents stay spread over the cluster.
  const neighbours = ({ node }: PoolMember): number =>
    members.filter((other) => other.node === node && isInService(state, other)).length;
  const { agent } = serving.reduce((chosen, one) => (neighbours(one) >= neighbours(chosen) ? one : chosen));
  return [{ verb: "hold", agent, from: null, to: { reason: "standby", sinceUs: nowUs, isApplied: false } }];
}

function stepOf(state: WorkloadState, member: PoolMember, nowUs: number): Step | undefined {
  const { agent, status, isWanted } = member;
  const { hold, quota } = recordOf(state, agent);
  const become = (to: Hold | null): Step => ({ verb: "hold", agent, from: hold, to });
  const hasCrashed = status === "stopped" && isWanted;
  if (hold === null)
    return hasCrashed ? become({ reason: "crashed", sinceUs: nowUs, isApplied: true }) : undefined;
  if (hold.reason === "crashed")
    return hasCrashed ? restart(state, agent, nowUs - hold.sinceUs) : become(null);
  const isSuspension = hold.reason === "suspended";
  const isHeld = status === (isSuspension ? "suspended" : "stopped");
  if (hold.isApplied) {
    if (!isHeld) return become(null);
    return isSuspension && quota !== "suspend" ? { verb: "resume", agent } : undefined;
  }
  if (isHeld) return become({ ...hold, isApplied: true });
  if (isSuspension) return status === "running" ? { verb: "suspend", agent } : become(null);
  const isDrained = hold.reason === "terminated" || nowUs - hold.sinceUs >= DRAIN_US;
  return isDrained && (status === "running" || status === "suspended") ? { verb: "stop", agent } : undefined;
}

function restart(state: WorkloadState, agent: string, downUs: number): Step | undefined {
  switch (policyOf(state, agent)) {
    case "immediate":
      return { verb: "start", agent };
    case "delayed":
      return downUs >= state.settings.restartDelayMs * 1_000 ? { verb: "start", agent } : undefined;
    case "manual":
      return undefined;
    case "never":
      return { verb: "retire", agent };
  }
}
