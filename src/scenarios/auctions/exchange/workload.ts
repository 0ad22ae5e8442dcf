/**
 * A trader's jobs, each worth some credits and needing one unit. They change every period, and with them the value of its units,
 * which carry over.
 */

import type { Context } from "#beam/kernel/index.ts";
import { type Demand, drawJobs, worthOf } from "../auction/index.ts";
import type { Account } from "./messages.ts";

export const PERIOD_US = 15_000_000;

/** Job values in successive periods, in percent, which alternates busy and quiet periods. */
const BUSY_PERCENT = [60, 100, 40, 80] as const;

export type Workload = {
  readonly period: number;
  /** What they are worth, the best first. */
  readonly jobs: Demand;
  /** The trader's holdings when the jobs arrived. */
  readonly units: number;
  readonly credits: number;
};

export function periodAt(nowUs: number): number {
  return Math.floor(nowUs / PERIOD_US);
}

export function drawWorkload(ctx: Context, name: string, { units, credits }: Account): Workload {
  const period = periodAt(ctx.now());
  const percent = BUSY_PERCENT[period % BUSY_PERCENT.length] ?? 100;
  const jobs = drawJobs(ctx, name).map((value) => Math.max(1, Math.round((value * percent) / 100)));
  return { period, jobs, units, credits };
}

/** A trader's gain from trading: the change in the value of the jobs that its units can run, plus the change in its credits. */
export function gainOf(workload: Workload, { units, credits }: Pick<Account, "units" | "credits">): number {
  const { jobs } = workload;
  return worthOf(jobs, units) - worthOf(jobs, workload.units) + credits - workload.credits;
}

/** The number of units that the trader wants to hold at this price. */
export function demandAt(jobs: Demand, price: number): number {
  return jobs.filter((value) => value >= price).length;
}
