/** This feature's work for pool workers. */

import type { JobRunner } from "#analysis/experiments/feature-job.ts";
import type { ComparisonJob, ComparisonRow } from "#analysis/variants/protocol-comparison.ts";
import { runComparisonJob } from "./compare.ts";

export const JOB_RUNNER: JobRunner<ComparisonJob, ComparisonRow> = { run: runComparisonJob };
