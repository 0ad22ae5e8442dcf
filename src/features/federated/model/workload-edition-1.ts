/** Edition 1's updates: an agent skips a round if it has any two jobs or may not train just then, and an update waits behind all others. */

import { computeThen } from "../../../platform/cluster/index.ts";
import { JOBS_MAX, type Workload } from "./workload.ts";

export const EDITION_1_WORKLOAD: Workload = {
  retryUs: null,
  isBusy: ({ jobs }) => jobs.length >= JOBS_MAX,
  stepsOf: (_agent, localSteps) => localSteps,
  compute: computeThen,
};
