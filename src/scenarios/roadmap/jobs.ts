/** The roadmap's work for pool workers. */

import type { JobRunner } from "#analysis/experiments/job-runner.ts";
import { type Job, runJob } from "./measure/job.ts";
import { recordPart } from "./story/record.ts";
import type { StoryJob } from "./story/story.ts";

export const JOB_RUNNER: JobRunner<Job | StoryJob> = {
  run: (job, host) => ("experiment" in job ? runJob(job, host) : recordPart(job, host)),
};
