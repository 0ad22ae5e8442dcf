/** Work that a scenario folder defines for pool workers. Its `jobs.ts` exports the runner as `JOB_RUNNER`. */

import type { Resources, Scenario } from "#beam/world/scenario.ts";

/** What deterministic code cannot get by itself. */
export interface JobHost {
  /** The scenario that the order names. */
  readonly scenario?: Scenario;
  readonly resources: Resources;
  /** Tells the page how far a long job is, from 0 to 1. It may be called often; the host passes on a few calls a second. */
  readonly report?: (share: number, text: string) => void;
}

/** The job and the result are plain data, in a format of the scenario folder's own. */
export interface JobRunner<Job = unknown, Result = unknown> {
  run(job: Job, host: JobHost): Result;
}
