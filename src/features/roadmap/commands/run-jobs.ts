/** Runs the roadmap's jobs on local threads, or on workers of other machines. */

import type { JobOutcome } from "../../../analysis/experiments/order.ts";
import { startExperimentThread } from "../../../cli/experiments/threads.ts";
import type { NatsServer } from "../../../host/node/nats-options.ts";
import { runOnWorkers } from "../../../cli/nats/remote.ts";
import { startProgress } from "../../../host/node/progress.ts";
import { note } from "../../../host/node/subcommand.ts";
import { createExperimentPool } from "../../../host/experiment-pool.ts";
import type { Readings } from "../criteria/criterion.ts";
import { jobKey, type Results } from "../measure/evaluate.ts";
import type { Job } from "../measure/job.ts";
import { orderOf } from "../measure/order.ts";

type Hear = (outcome: JobOutcome, job: Job) => boolean;

/** `where` is a number of threads or a server. Rejects with the first job that fails. */
export async function runJobs(
  jobs: readonly Job[],
  where: number | NatsServer,
  notesTimes: boolean,
): Promise<Results> {
  const progress = startProgress(jobs.length, "jobs");
  const results = new Map<string, Readings>();
  const hear: Hear = ({ result, ms }, job) => {
    results.set(jobKey(job), result as Readings);
    if (notesTimes) note(`${jobKey(job)} took ${Math.round(ms)} ms`);
    else progress.update(results.size);
    return true;
  };
  try {
    if (typeof where === "number") await runOnThreads(jobs, where, hear);
    else
      await runOnWorkers(where, {
        jobs,
        toRemote: (job) => ({ kind: "experiment", order: orderOf(job) }),
        hear,
      });
    return results;
  } finally {
    progress.clear();
  }
}

async function runOnThreads(jobs: readonly Job[], threads: number, hear: Hear): Promise<void> {
  const pool = createExperimentPool(startExperimentThread, threads);
  const runOne = async (job: Job): Promise<void> => {
    const reply = await pool.run(orderOf(job));
    if (!reply.ok) throw new Error(`experiment ${job.experiment}, seed ${job.seed}: ${reply.error}`);
    hear(reply.value as JobOutcome, job);
  };
  try {
    await Promise.all(jobs.map(runOne));
  } finally {
    pool.rest();
  }
}
