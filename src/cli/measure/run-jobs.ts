/**
 * Runs the jobs of a sweep: on this thread, on a thread pool, or on workers of other machines.
 *
 * Invariant: the runs are the same wherever they were computed, and in the order of the jobs.
 */

import type { ExperimentOutcome } from "#analysis/experiments/order.ts";
import type { Sweep, SweepJob, SweepPlan } from "#analysis/experiments/sweep.ts";
import { type SweepRun, sweepRunOf } from "#analysis/experiments/sweep-runs.ts";
import type { NatsServer } from "#api/node/nats-options.ts";
import { startProgress } from "#api/node/progress.ts";
import type { Result } from "#beam/base/index.ts";
import { needsConsole } from "#beam/world/console.ts";
import { createExperimentPool } from "#worker/experiment-pool.ts";
import { runSweep } from "#worker/experiments.ts";
import { createNodeHost } from "../experiments/node-host.ts";
import { startExperimentThread } from "../experiments/threads.ts";
import { runOnWorkers } from "../nats/remote.ts";

/** Receives the number of finished runs, plus the finished fraction of those still running. */
type OnProgress = (done: number) => void;

export async function runJobs(plan: SweepPlan, where: number | NatsServer): Promise<readonly SweepRun[]> {
  const { update, clear } = startProgress(plan.jobs.length, "runs");
  try {
    if (typeof where !== "number") return await collectFromServer(plan, where, update);
    const threads = Math.min(where, plan.jobs.length);
    return await (threads > 1 ? runOnThreads(plan, threads, update) : runHere(plan, update));
  } finally {
    clear();
  }
}

async function runHere({ jobs }: SweepPlan, onProgress: OnProgress): Promise<readonly SweepRun[]> {
  const runs: SweepRun[] = [];
  const host = createNodeHost(({ share }) => onProgress(runs.length + share));
  for (const job of jobs) {
    runs.push(sweepRunOf(job, await host.run(job.order)));
    onProgress(runs.length);
  }
  return runs;
}

async function runOnThreads(
  plan: SweepPlan,
  threads: number,
  onProgress: OnProgress,
): Promise<readonly SweepRun[]> {
  const pool = createExperimentPool(startExperimentThread, threads);
  try {
    return await runSweep(pool, plan, ({ share }) => onProgress(share * plan.jobs.length));
  } finally {
    pool.rest();
  }
}

async function collectFromServer(
  { jobs, sweep }: SweepPlan,
  server: NatsServer,
  onProgress: OnProgress,
): Promise<readonly SweepRun[]> {
  const runs: SweepRun[] = [];
  await runOnServer(sweep, server, jobs, (job, reply) => onProgress(runs.push(sweepRunOf(job, reply))));
  return runs;
}

/** Hands jobs of a sweep or a search to the workers, and calls `hear` for each, in the order of the jobs. */
export function runOnServer<Job extends SweepJob>(
  { inputs, parameters }: Pick<Sweep, "inputs" | "parameters">,
  server: NatsServer,
  jobs: readonly Job[],
  hear: (job: Job, reply: Result<ExperimentOutcome>) => void,
): Promise<void> {
  return runOnWorkers(
    server,
    {
      jobs,
      hasConsoleEntries: needsConsole(inputs),
      toRemote: ({ order }) => ({ kind: "trial", order }),
      hear(reply: Result<ExperimentOutcome>, job) {
        hear(job, reply);
        return true;
      },
    },
    parameters,
  );
}
