/**
 * An agent's computations, one after the other. The arithmetic of a job is done when it is queued; its virtual time is
 * spent in slices, and its result counts when the last is over.
 *
 * The kernel does not preempt a handler, and fixes its duration when it begins. In slices, the agent applies versions
 * and answers peers during a long computation, and regains its speed as soon as its slow node does.
 */

import type { Context } from "#beam/kernel/index.ts";
import { virtualDurationUs } from "#ml/learning/index.ts";
import type { AgentState, Job, JobResult } from "./agent-state.ts";

/** The agent's message to itself at the end of a slice. */
export const SLICE_OVER = "slice_over";

const SLICE_US = 10_000;

export function queueJob(ctx: Context, state: AgentState, flops: number, result: JobResult): AgentState {
  const leftUs = virtualDurationUs(flops, state.spec.config.flopsPerSecond);
  const firstHeld = state.jobs.findIndex(isHeld);
  const at = firstHeld < 0 ? state.jobs.length : firstHeld;
  const jobs = state.jobs.toSpliced(at, 0, { leftUs, result });
  return { ...state, jobs: at === 0 ? spendSlice(ctx, jobs) : jobs };
}

/** Lets a job that is not held run from the next slice on. The others go on afterwards. */
export function withJobFirst(state: AgentState, job: Job): AgentState {
  const { jobs } = state;
  const at = jobs[0]?.leftUs === 0 ? 1 : 0;
  if (isHeld(job) || jobs.indexOf(job) <= at) return state;
  return { ...state, jobs: jobs.filter((other) => other !== job).toSpliced(at, 0, job) };
}

/** A held job does not run, and later ones pass it. */
export function isHeld({ held }: Job): boolean {
  return held !== undefined;
}

/** Handles `SLICE_OVER`. `finish` must not queue a job itself. */
export function continueJobs(
  ctx: Context,
  state: AgentState,
  finish: (ctx: Context, state: AgentState, result: JobResult) => AgentState,
): AgentState {
  const job = state.jobs[0];
  const next = job?.leftUs === 0 ? finish(ctx, { ...state, jobs: state.jobs.slice(1) }, job.result) : state;
  const jobs = spendSlice(ctx, next.jobs);
  return jobs === next.jobs ? next : { ...next, jobs };
}

function spendSlice(ctx: Context, jobs: readonly Job[]): readonly Job[] {
  const job = jobs[0];
  if (job === undefined || isHeld(job)) return jobs;
  const sliceUs = Math.min(SLICE_US, job.leftUs);
  ctx.spend(sliceUs);
  ctx.send(ctx.self, SLICE_OVER);
  return jobs.with(0, { ...job, leftUs: job.leftUs - sliceUs });
}
