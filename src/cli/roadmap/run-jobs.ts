/** Runs the roadmap's jobs on local worker threads. */

import type { JobOutcome } from "../../analysis/experiments/order.ts";
import { type Job, jobKey, orderOf, type Readings, type Results } from "../../catalog/roadmap.ts";
import { createExperimentPool } from "../../host/experiment-pool.ts";
import { startExperimentThread } from "../experiments/threads.ts";
import { startProgress } from "../progress.ts";
import { note } from "../subcommand.ts";

/** Rejects with the first job that fails. */
export async function runJobs(jobs: readonly Job[], threads: number, notesTimes: boolean): Promise<Results> {
  const pool = createExperimentPool(startExperimentThread, threads);
  const progress = startProgress(jobs.length, "jobs");
  const results = new Map<string, Readings>();
  const runOne = async (job: Job): Promise<void> => {
    const reply = await pool.run(orderOf(job));
    if (!reply.ok) throw new Error(`experiment ${job.experiment}, seed ${job.seed}: ${reply.error}`);
    const { result, ms } = reply.value as JobOutcome;
    results.set(jobKey(job), result as Readings);
    if (notesTimes) note(`${jobKey(job)} took ${Math.round(ms)} ms`);
    else progress.update(results.size);
  };
  try {
    await Promise.all(jobs.map(runOne));
    return results;
  } finally {
    progress.clear();
    pool.rest();
  }
}
