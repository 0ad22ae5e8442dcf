/** The roadmap's work for pool workers. */

import type { JobRunner } from "../../analysis/experiments/feature-job.ts";
import type { Readings } from "./criteria/criterion.ts";
import { type Job, runJob } from "./measure/job.ts";
import { record } from "./replay/record.ts";
import type { Recording, RecordingJob } from "./replay/recording.ts";

export const JOB_RUNNER: JobRunner<Job | RecordingJob, Readings | Recording> = {
  run: (job, host) => ("kind" in job ? record(job, host) : runJob(job, host)),
};
