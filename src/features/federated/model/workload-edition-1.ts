/** Edition 1's updates: an agent skips a round if it has any two jobs or may not train just then, and an update waits behind all others. */

import { computeThen } from "../../../platform/cluster/index.ts";
import type { Workload } from "./workload.ts";

const JOBS_MAX = 2;

export const EDITION_1_WORKLOAD: Workload = {
  retryUs: null,
  searchesAdam: true,
  isBusy: ({ jobs }) => jobs.length >= JOBS_MAX,
  stepsOf: (_agent, localSteps) => localSteps,
  compute: computeThen,
};
