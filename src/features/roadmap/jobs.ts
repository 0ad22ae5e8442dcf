/** The roadmap's work for pool workers. */

import type { JobRunner } from "../../analysis/experiments/feature-job.ts";
import type { Readings } from "./criteria/criterion.ts";
import { type Job, runJob } from "./measure/job.ts";

export const JOB_RUNNER: JobRunner<Job, Readings> = { run: runJob };
