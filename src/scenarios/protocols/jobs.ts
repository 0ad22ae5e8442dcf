/** This folder's work for pool workers. */

import type { JobRunner } from "#analysis/experiments/job-runner.ts";
import type { ComparisonJob, ComparisonRow } from "#analysis/variants/protocol-comparison.ts";
import { runComparisonJob } from "./compare.ts";

export const JOB_RUNNER: JobRunner<ComparisonJob, ComparisonRow> = { run: runComparisonJob };
