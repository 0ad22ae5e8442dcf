/** Runs the roadmap's jobs on local threads, or on workers of other machines. */

import type { JobOutcome } from "../../../analysis/experiments/order.ts";
import type { CommandContext } from "../../../host/node/feature-command.ts";
import type { NatsServer } from "../../../host/node/nats-options.ts";
import { startProgress } from "../../../host/node/progress.ts";
import { note } from "../../../host/node/subcommand.ts";
import type { Readings } from "../criteria/criterion.ts";
import { jobKey, type Results } from "../measure/evaluate.ts";
import type { Job } from "../measure/job.ts";
import { orderOf } from "../measure/order.ts";

/** `where` is a number of threads or a server. Rejects with the first job that fails. */
export async function runJobs(
  cli: CommandContext,
  jobs: readonly Job[],
  where: number | NatsServer,
  notesTimes: boolean,
): Promise<Results> {
  const progress = startProgress(jobs.length, "jobs");
  const results = new Map<string, Readings>();
  const describe = ({ experiment, seed }: Job): string => `experiment ${experiment}, seed ${seed}`;
  const onOutcome = ({ result, ms }: JobOutcome, job: Job): void => {
    results.set(jobKey(job), result as Readings);
    if (notesTimes) note(`${jobKey(job)} took ${Math.round(ms)} ms`);
    else progress.update(results.size);
  };
  try {
    await cli.runJobs({ jobs, orderOf, describe, onOutcome }, where);
    return results;
  } finally {
    progress.clear();
  }
}
