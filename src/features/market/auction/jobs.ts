/**
 * The jobs an agent has in a round, by what each is worth to it, and what it says of them.
 *
 * Invariant: never rising, so that whoever runs the first ones runs the best.
 */

import type { Context } from "../../../engine/kernel/index.ts";
import { type Bid, type Demand, isPackages } from "./mechanism.ts";
import { HOURS, type PackageBid } from "./package.ts";

/** Jobs of a round: so many at least and at most. Even the fewest are more than an equal share. */
const JOBS = [20, 40] as const;
/** In some rounds an agent's best jobs are worth little to it, in others much. */
const BEST_JOB = [10, 100] as const;
/** No job is worth more. */
export const VALUE_MAX = BEST_JOB[1];

/** From a stream of the agent's own: the same whatever else happens. */
export function drawJobs(ctx: Context, name: string): Demand {
  const stream = `${name} jobs`;
  const count = ctx.drawBetween(stream, ...JOBS);
  const best = ctx.drawBetween(stream, ...BEST_JOB);
  const jobs = Array.from({ length: count }, () => ctx.drawBetween(stream, 1, best));
  return jobs.sort((a, b) => b - a);
}

/** Hours in a row that a training needs, and places where they would do; credits for each hour. */
const HOURS_NEEDED = [2, 4] as const;
const PLACES = [1, 3] as const;
const HOUR_WORTH = [10, 100] as const;

/** One long job for a night: worth the same at each of its places, and nothing when an hour is missing. */
export function drawPackages(ctx: Context, name: string): PackageBid {
  const stream = `${name} jobs`;
  const needs = ctx.drawBetween(stream, ...HOURS_NEEDED);
  const places = ctx.drawBetween(stream, ...PLACES);
  const first = ctx.drawBetween(stream, 0, HOURS - needs - places + 1);
  const credits = needs * ctx.drawBetween(stream, ...HOUR_WORTH);
  return Array.from({ length: places }, (_, i) => ({ hours: ((1 << needs) - 1) << (first + i), credits }));
}

/** What it says of its jobs; one that would be worth nothing is not mentioned. */
export function shade(jobs: Bid, percent: number): Bid {
  if (percent === 0) return jobs;
  const less = (credits: number) => Math.floor((credits * (100 - percent)) / 100);
  if (isPackages(jobs))
    return jobs.map(({ hours, credits }) => ({ hours, credits: Math.max(1, less(credits)) }));
  return jobs.map(less).filter((value) => value >= 1);
}
