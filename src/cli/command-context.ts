/** What the command line provides to the subcommands of features and scenarios. */

import type { JobOutcome } from "#analysis/experiments/order.ts";
import type { CommandContext, JobBatch } from "#api/node/folder-command.ts";
import type { NatsServer } from "#api/node/nats-options.ts";
import { loadFolderFormat } from "#catalog/load-format.ts";
import { findScenario } from "#catalog/scenarios.ts";
import { createExperimentPool } from "#worker/experiment-pool.ts";
import { startExperimentThread } from "./experiments/threads.ts";
import { runOnWorkers } from "./nats/remote.ts";
import { notesOf, openPlan, planOf, planOptions, runPlan } from "./run-plan.ts";
import { reportFailure } from "./run-verdict.ts";
import { configure, impliedScenario } from "./settings.ts";

export const COMMAND_CONTEXT: CommandContext = {
  findScenario,
  impliedScenario,
  configure,
  planOptions,
  planOf,
  openPlan,
  runPlan,
  notesOf,
  reportFailure,
  loadFolderFormat,
  runJobs: (batch, where) =>
    typeof where === "number" ? runOnThreads(batch, where) : runOnServer(batch, where),
};

async function runOnThreads<Job>(batch: JobBatch<Job>, threads: number): Promise<void> {
  const pool = createExperimentPool(startExperimentThread, threads);
  const runOne = async (job: Job): Promise<void> => {
    const reply = await pool.run(batch.orderOf(job));
    if (!reply.ok) throw new Error(`${batch.describe(job)}: ${reply.error}`);
    batch.onOutcome(reply.value as JobOutcome, job);
  };
  try {
    await Promise.all(batch.jobs.map(runOne));
  } finally {
    pool.rest();
  }
}

function runOnServer<Job>({ jobs, orderOf, onOutcome }: JobBatch<Job>, server: NatsServer): Promise<void> {
  return runOnWorkers(server, {
    jobs,
    toRemote: (job) => ({ kind: "experiment", order: orderOf(job) }),
    hear(outcome: JobOutcome, job) {
      onOutcome(outcome, job);
      return true;
    },
  });
}
