/** What an agent on a device keeps beside its models, and whether it can afford a piece of work. */

import type { Context, Ref } from "#beam/kernel/index.ts";
import { saveAgent } from "#mabeam/agents/core/index.ts";
import { type AgentState, roleState } from "#mabeam/platform/index.ts";
import {
  type Budget,
  type Changes,
  computingMjOf,
  memoryBytesOf,
  syncMjOf,
  type Work,
  widthOf,
} from "./budgets.ts";

export type CatchUp = {
  readonly sinceUs: number;
  /** By variable, from a linearizable read after the link returned; null until that is answered. */
  readonly versions: { readonly [variable: string]: number } | null;
  /** The sum of the versions that the agent had applied at the start. */
  readonly appliedBefore: number;
};

/** Lives as long as the process. */
export type Device = {
  readonly budget: Budget;
  readonly cloudNodes: number;
  readonly timer: Ref;
  readonly startedUs: number;
  readonly chargedUs: number;
  readonly isOnline: boolean;
  readonly catchUp: CatchUp | null;
  /** When the newest sync was sent, and the newest one that was answered; -1 before the first. */
  readonly sentUs: number;
  readonly answeredUs: number;
  readonly syncedTasks: number;
  readonly syncBytes: number;
  /** Where the width is a variable: the size of the newest sync, and the width at which tasks and votes are billed. */
  readonly lastSyncBytes?: number;
  readonly billedUnits?: number;
  /** What has been paid towards the first held job. */
  readonly prepaidMj: number;
  /** Spent on other features' jobs, and on sending votes and messages of protocol sessions. */
  readonly jobsMj: number;
  readonly messagesMj: number;
  /** Those messages for which the battery was too low. */
  readonly unsentMessages: number;
};

/** Saved with the agent's checkpoints, so that a restart does not refill the battery. */
export type Meter = {
  readonly batteryMj: number;
  /** Since the last catch-up, and in all. */
  readonly unsyncedTasks: number;
  readonly offlineTasks: number;
  readonly syncs: number;
  readonly catchUps: number;
  readonly lastCatchUpUs: number | null;
  /** Votes and trials that a budget has prevented. */
  readonly declined: number;
};

/** The field's name is part of every checkpoint that crosses a device's link, so its length affects timing. */
export const EDGE_STATE = roleState<Device, Meter>("edge");

/** Undefined for an agent in the cloud. */
export function deviceOf(agent: AgentState): Device | undefined {
  return EDGE_STATE.live(agent);
}

export function meterOf({ learnt }: AgentState): Meter {
  return EDGE_STATE.saved(learnt) as Meter;
}

export function withDevice(agent: AgentState, change: Partial<Device>): AgentState {
  return EDGE_STATE.withLive(agent, { ...(deviceOf(agent) as Device), ...change });
}

export function withMeter(agent: AgentState, change: Partial<Meter>): AgentState {
  return EDGE_STATE.withSaved(agent, { ...meterOf(agent), ...change });
}

/** Saved at once: the platform's own checkpoint of a task comes before its bill. */
export function setBattery(ctx: Context, agent: AgentState, batteryMj: number): AgentState {
  const next = withMeter(agent, { batteryMj });
  saveAgent(ctx, next.learnt);
  return next;
}

export function energyMjOf(agent: AgentState, work: Work): number {
  if (work === "sync") return syncMjOf(agent);
  return computingMjOf(agent, work, deviceOf(agent)?.billedUnits ?? agent.learnt.model.shape.hidden);
}

/** A new width is billed as soon as the battery covers it for the work under way, which was admitted at the old price. */
export function billCurrentWidth(agent: AgentState): AgentState {
  if (agent.spec.config.network === undefined) return agent;
  const next = withDevice(agent, { billedUnits: widthOf(agent) });
  return freeMj(next) >= 0 ? next : agent;
}

export function spend(ctx: Context, agent: AgentState, work: Work): AgentState {
  return setBattery(ctx, agent, meterOf(agent).batteryMj - energyMjOf(agent, work));
}

/** Tasks and votes are paid when they end, so those under way have a claim on the battery. */
export function claimedMj(agent: AgentState): number {
  return agent.jobs.reduce((sum, { result: { kind } }) => {
    if (kind === "task") return sum + energyMjOf(agent, "task");
    return kind === "vote" ? sum + energyMjOf(agent, "comparison") : sum;
  }, 0);
}

export function freeMj(agent: AgentState): number {
  return meterOf(agent).batteryMj - claimedMj(agent);
}

/** What optional work leaves in the battery, so that training cannot starve syncs and votes. */
export function reserveMj(agent: AgentState, budget: Budget): number {
  const canVote = memoryBytesOf(agent, "comparison") <= budget.memoryBytes;
  const wanted = energyMjOf(agent, "sync") + (canVote ? energyMjOf(agent, "comparison") : 0);
  return Math.min(wanted, budget.batteryMj / 2);
}

/** The budget that prevents the work; undefined when it fits. */
export function shortageOf(
  agent: AgentState,
  budget: Budget,
  work: Work,
  { changes, keepMj = 0 }: { readonly changes?: Changes; readonly keepMj?: number } = {},
): "memory" | "battery" | undefined {
  if (memoryBytesOf(agent, work, changes) > budget.memoryBytes) return "memory";
  return freeMj(agent) - keepMj < energyMjOf(agent, work) ? "battery" : undefined;
}

export function taskShortageOf(agent: AgentState, budget: Budget): ReturnType<typeof shortageOf> {
  return shortageOf(agent, budget, "task", { keepMj: reserveMj(agent, budget) });
}
