/** The role of every agent in `edge`. On a device it keeps the agent within its budgets; in the cloud it answers syncs. */

import { type Context, emit, isTagged, type Term } from "#beam/kernel/index.ts";
import { reportDone } from "#beam/world/outcomes.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import { type AgentRole, type AgentState, admitHeldJobs, roleOf } from "#mabeam/platform/index.ts";
import type { EdgeParameters } from "../feature.ts";
import { type Budget, budgetOf, type Changes, jobMjOf, memoryBytesOf } from "./budgets.ts";
import {
  billCurrentWidth,
  claimedMj,
  type Device,
  deviceOf,
  EDGE_STATE,
  freeMj,
  meterOf,
  reserveMj,
  setBattery,
  shortageOf,
  spend,
  taskShortageOf,
  withDevice,
  withMeter,
} from "./device.ts";
import { IGNORES_BATTERY, IGNORES_MEMORY, SET_BATTERY } from "./names.ts";
import { TRANSMIT, transmit } from "./radio.ts";
import { answerSync, followLink, SYNC, SYNCED, syncIfDue, takeSync, takeVersions, VERSIONS } from "./sync.ts";

const TICK_US = 100_000;

function start(ctx: Context, agent: AgentState, budget: Budget, cloudNodes: number): AgentState {
  const counts = {
    unsyncedTasks: 0,
    offlineTasks: 0,
    syncs: 0,
    catchUps: 0,
    lastCatchUpUs: null,
    declined: 0,
  };
  const saved = EDGE_STATE.saved(agent.learnt) ?? { ...counts, batteryMj: budget.batteryMj };
  const device: Device = {
    ...{ budget, cloudNodes, startedUs: ctx.now(), chargedUs: ctx.now() },
    ...{ sentUs: -1, answeredUs: -1, syncedTasks: agent.learnt.tasks, syncBytes: 0, catchUp: null },
    ...{ prepaidMj: 0, jobsMj: 0, messagesMj: 0, unsentMessages: 0 },
    timer: ctx.startTimer(TICK_US, ctx.self, "device"),
    // So that a restart does not skip a catch-up.
    isOnline: saved.unsyncedTasks === 0,
  };
  const batteryMj = Math.min(saved.batteryMj, budget.batteryMj);
  return billCurrentWidth(withMeter(EDGE_STATE.withLive(agent, device), { ...saved, batteryMj }));
}

function tick(ctx: Context, before: AgentState, device: Device): AgentState {
  const { budget, chargedUs } = device;
  const charged = meterOf(before).batteryMj + (budget.chargeMw * (ctx.now() - chargedUs)) / 1_000_000;
  const timer = ctx.startTimer(TICK_US, ctx.self, "device");
  const fed = withMeter(withDevice(before, { timer, chargedUs: ctx.now() }), {
    batteryMj: Math.min(budget.batteryMj, charged),
  });
  const agent = followLink(ctx, billCurrentWidth(fed), device);
  return admitHeldJobs(ctx, syncIfDue(ctx, agent, deviceOf(agent) as Device));
}

function comparisonShortage(
  ctx: Context,
  agent: AgentState,
  budget: Budget,
  { changes, keepMj = 0 }: { readonly changes: Changes; readonly keepMj?: number },
) {
  const allowed = ctx.hasDefect(IGNORES_MEMORY)
    ? { ...budget, memoryBytes: Number.POSITIVE_INFINITY }
    : budget;
  return shortageOf(agent, allowed, "comparison", { changes, keepMj });
}

function declined(agent: AgentState): AgentState {
  return withMeter(agent, { declined: meterOf(agent).declined + 1 });
}

const declineVote: NonNullable<AgentRole["declineVote"]> = (ctx, agent, proposal) => {
  const device = deviceOf(agent);
  const shortage = device && comparisonShortage(ctx, agent, device.budget, { changes: proposal.changes });
  if (shortage === undefined) return undefined;
  emit(ctx, "edge.vote_declined", { agent: agent.spec.id, number: proposal.number, shortage });
  return { agent: declined(agent), reason: `not enough ${shortage}` };
};

function onMessage(ctx: Context, message: Term, agent: AgentState): AgentState | undefined {
  if (isTagged(message, SYNC)) return answerSync(ctx, agent, message);
  const device = deviceOf(agent);
  if (device === undefined) return undefined;
  if (isTagged(message, "timeout") && message[1] === device.timer) return tick(ctx, agent, device);
  if (isTagged(message, SYNCED)) return takeSync(ctx, agent, device, message);
  if (isTagged(message, CONSENSUS) && isTagged(message[2], VERSIONS))
    return takeVersions(agent, device, message);
  if (isTagged(message, SET_BATTERY)) {
    reportDone(ctx, Number(message[2]));
    const wantedMj = (device.budget.batteryMj * Number(message[1])) / 100;
    return setBattery(ctx, agent, Math.max(claimedMj(agent), wantedMj));
  }
  return isTagged(message, TRANSMIT) ? transmit(ctx, agent, device, message) : undefined;
}

export function edgeRole(parameters: EdgeParameters): AgentRole {
  return {
    onStart(ctx, agent) {
      const budget = budgetOf(parameters, ctx.node);
      return budget === undefined ? agent : start(ctx, agent, budget, Number(parameters.cloudNodes));
    },
    onMessage,
    declineVote,
    ...JOB_BUDGET,
    mayTrain(ctx, agent) {
      const device = deviceOf(agent);
      const shortage = device && taskShortageOf(agent, device.budget);
      return shortage === undefined || (shortage === "battery" && ctx.hasDefect(IGNORES_BATTERY));
    },
    afterTask(ctx, agent) {
      const device = deviceOf(agent);
      if (device === undefined) return agent;
      const { unsyncedTasks, offlineTasks } = meterOf(agent);
      const counted = device.isOnline
        ? {}
        : { unsyncedTasks: unsyncedTasks + 1, offlineTasks: offlineTasks + 1 };
      // A role that owns the model trains in jobs of its own, which are paid already.
      return roleOf(ctx).ownsModel
        ? withMeter(agent, counted)
        : spend(ctx, withMeter(agent, counted), "task");
    },
    mayGossip: (_ctx, agent) => deviceOf(agent) === undefined,
    beforeTrial(ctx, agent, candidate) {
      const device = deviceOf(agent);
      if (device === undefined) return { agent, candidate };
      // Offline, a good result could not be proposed.
      if (!device.isOnline) return { agent, candidate: undefined };
      const shortage = comparisonShortage(ctx, agent, device.budget, {
        changes: [candidate],
        keepMj: reserveMj(agent, device.budget),
      });
      return shortage === undefined
        ? { agent: spend(ctx, agent, "comparison"), candidate }
        : { agent: declined(agent), candidate: undefined };
    },
  };
}

/** Undefined if no job fits into the memory. */
function spareMj(ctx: Context, agent: AgentState, budget: Budget): number | undefined {
  const fits = memoryBytesOf(agent, "task") <= budget.memoryBytes;
  if (!fits && !ctx.hasDefect(IGNORES_MEMORY)) return undefined;
  if (ctx.hasDefect(IGNORES_BATTERY)) return Number.POSITIVE_INFINITY;
  return Math.max(0, freeMj(agent) - reserveMj(agent, budget));
}

/** Other features' jobs on a device. Each needs the memory of a task, and is paid before it starts. */
const JOB_BUDGET: Pick<AgentRole, "mayCompute" | "admitJob"> = {
  mayCompute(ctx, agent, work) {
    const device = deviceOf(agent);
    return device === undefined || jobMjOf(work) <= (spareMj(ctx, agent, device.budget) ?? -1);
  },
  // In instalments, so that a job that costs more than a full battery runs too.
  admitJob(ctx, agent, work) {
    const device = deviceOf(agent);
    const spare = device && spareMj(ctx, agent, device.budget);
    if (device === undefined || spare === undefined) return { agent, isAdmitted: device === undefined };
    const owedMj = jobMjOf(work) - device.prepaidMj;
    const isAdmitted = owedMj <= spare;
    const paidMj = Math.min(owedMj, spare);
    const billed = withDevice(agent, {
      prepaidMj: isAdmitted ? 0 : device.prepaidMj + paidMj,
      jobsMj: device.jobsMj + paidMj,
    });
    return { agent: setBattery(ctx, billed, meterOf(agent).batteryMj - paidMj), isAdmitted };
  },
};
