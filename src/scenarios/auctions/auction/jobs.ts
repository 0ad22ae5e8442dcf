/**
 * An agent's jobs in a round, given as their values, and the bid that it reports for them.
 *
 * Invariant: values never increase, so the first jobs are the best.
 */

import type { Context } from "#beam/kernel/index.ts";
import { type Bid, type Demand, isPackages } from "./mechanism.ts";
import { HOURS, type PackageBid } from "./package.ts";

/** The range of the number of jobs in a round. Even the minimum exceeds an equal share of the supply. */
const JOBS = [20, 40] as const;
/** The range of the value of an agent's best job in a round. */
const BEST_JOB = [10, 100] as const;
/** No job is worth more. */
export const VALUE_MAX = BEST_JOB[1];

/** Draws from the agent's own random stream, so the jobs do not depend on anything else in the run. */
export function drawJobs(ctx: Context, name: string): Demand {
  const stream = `${name} jobs`;
  const count = ctx.drawBetween(stream, ...JOBS);
  const best = ctx.drawBetween(stream, ...BEST_JOB);
  const jobs = Array.from({ length: count }, () => ctx.drawBetween(stream, 1, best));
  return jobs.sort((a, b) => b - a);
}

/** Ranges for a training job: consecutive hours needed, acceptable time slots, and credits per hour. */
const HOURS_NEEDED = [2, 4] as const;
const PLACES = [1, 3] as const;
const HOUR_WORTH = [10, 100] as const;

/** Draws one long job for a night. It is worth the same in each acceptable slot, and nothing if an hour is missing. */
export function drawPackages(ctx: Context, name: string): PackageBid {
  const stream = `${name} jobs`;
  const needs = ctx.drawBetween(stream, ...HOURS_NEEDED);
  const places = ctx.drawBetween(stream, ...PLACES);
  const first = ctx.drawBetween(stream, 0, HOURS - needs - places + 1);
  const credits = needs * ctx.drawBetween(stream, ...HOUR_WORTH);
  return Array.from({ length: places }, (_, i) => ({ hours: ((1 << needs) - 1) << (first + i), credits }));
}

/** The bid with its values reduced by `percent`. Jobs whose value falls to zero are left out. */
export function shade(jobs: Bid, percent: number): Bid {
  if (percent === 0) return jobs;
  const less = (credits: number) => Math.floor((credits * (100 - percent)) / 100);
  if (isPackages(jobs))
    return jobs.map(({ hours, credits }) => ({ hours, credits: Math.max(1, less(credits)) }));
  return jobs.map(less).filter((value) => value >= 1);
}
