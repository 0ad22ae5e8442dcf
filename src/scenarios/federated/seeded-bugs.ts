/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { COUNTS_LATE_ANSWERS } from "#mabeam/rounds/index.ts";
import { KEEPS_LOCAL_MODEL, TRIMS_ONE_SIDE, WAITS_IN_LINE } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: COUNTS_LATE_ANSWERS,
    component: "federation",
    description: "A straggler's update is counted in a later round.",
    invariant: "Fresh updates",
    checker: "federated_updates_fresh",
    scenario: "federated",
  },
  {
    id: TRIMS_ONE_SIDE,
    component: "federation",
    description: "The median and the trimmed mean drop the smallest values but keep the largest.",
    invariant: "Bounded aggregate",
    checker: "federated_aggregate_bounded",
    scenario: "federated",
  },
  {
    id: KEEPS_LOCAL_MODEL,
    component: "agent",
    description: "An agent keeps its locally trained model in place of the global one.",
    invariant: "Agents hold the global model",
    checker: "federated_agents_hold_global_model",
    scenario: "federated",
  },
  {
    id: WAITS_IN_LINE,
    component: "agent",
    description: "An update waits behind the agent's other jobs, and misses the round's deadline.",
    invariant: "Updates are not starved",
    checker: "federated_update_not_starved",
    scenario: "federated",
    parameters: {
      with: "automl",
      nodes: 3,
      localSteps: 2,
      roundMs: 100,
      roundDeadlineMs: 100,
    },
    seed: 3,
  },
];
