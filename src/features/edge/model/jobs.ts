/** Other features' jobs on a device. Each needs the memory of a task, and is paid before it starts. */

import type { Context } from "../../../engine/kernel/index.ts";
import type { AgentRole, AgentState } from "../../../platform/cluster/index.ts";
import { type Budget, jobMjOf, memoryBytesOf } from "./budgets.ts";
import { deviceOf, freeMj, meterOf, reserveMj, setBattery, withDevice } from "./device.ts";
import { IGNORES_BATTERY, IGNORES_MEMORY } from "./names.ts";

/** Undefined if no job fits into the memory. */
function spareMj(ctx: Context, agent: AgentState, budget: Budget): number | undefined {
  const fits = memoryBytesOf(agent, "task") <= budget.memoryBytes;
  if (!fits && !ctx.hasDefect(IGNORES_MEMORY)) return undefined;
  if (ctx.hasDefect(IGNORES_BATTERY)) return Number.POSITIVE_INFINITY;
  return Math.max(0, freeMj(agent) - reserveMj(agent, budget));
}

export const JOB_BUDGET: Pick<AgentRole, "mayCompute" | "admitJob"> = {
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
