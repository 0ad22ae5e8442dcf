/** Resource quotas: an agent that stays over its quota goes one step up the ladder at a time, and down again once it complies. */

import type { Context } from "#beam/kernel/index.ts";
import type { Report } from "./directory.ts";
import type { QuotaStep } from "./machine.ts";
import { QUOTA_LADDER, SKIPS_WARNING } from "./names.ts";
import { recordOf, type WorkloadState } from "./workload-state.ts";

export const USAGE_WINDOW_US = 2_000_000;

/** Longer than the window, so that the next step is judged only on usage since the last one. */
const STEP_US = USAGE_WINDOW_US + 500_000;

/** The share of its time that the agent may spend on jobs: half its quota while it is throttled. */
export function dutyCycleOf(state: WorkloadState | undefined, agent: string): number {
  if (state === undefined) return 1;
  const isThrottled = QUOTA_LADDER.indexOf(recordOf(state, agent).quota) >= QUOTA_LADDER.indexOf("throttle");
  return isThrottled ? state.settings.cpuQuotaPercent / 200 : 1;
}

export function nextQuotaStep(ctx: Context, state: WorkloadState, report: Report): QuotaStep | undefined {
  const { agent, cpu, memoryRows } = report;
  const { cpuQuotaPercent, memoryQuotaRows } = state.settings;
  const { quota: from, quotaSinceUs, hold } = recordOf(state, agent);
  const atUs = ctx.now();
  if (hold !== null && hold.reason !== "suspended") return undefined;
  if (from !== "ok" && atUs - quotaSinceUs < STEP_US) return undefined;
  const cpuPercent = Math.round(100 * cpu);
  const isOver = cpuPercent > cpuQuotaPercent || memoryRows > memoryQuotaRows;
  const stepsUp = from === "ok" && ctx.hasDefect(SKIPS_WARNING) ? 2 : 1;
  const to = QUOTA_LADDER[QUOTA_LADDER.indexOf(from) + (isOver ? stepsUp : -1)];
  const usage = `CPU ${cpuPercent}% of ${cpuQuotaPercent}%, ${memoryRows} of ${memoryQuotaRows} rows in memory`;
  return to && { verb: "quota", agent, from, to, usage, atUs };
}
