/** Edition 1's updates: any two jobs make the agent skip a round, and an update waits behind all others. */

import { computeThen } from "../../../platform/cluster/index.ts";
import { JOBS_MAX, type Workload } from "./workload.ts";

export const EDITION_1_WORKLOAD: Workload = {
  isBusy: ({ jobs }) => jobs.length >= JOBS_MAX,
  stepsOf: (_agent, localSteps) => localSteps,
  compute: computeThen,
};
