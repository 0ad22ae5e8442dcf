/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";
import { COUNTS_TERMINATING, ROLLOUT_DOES_NOT_WAIT } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: COUNTS_TERMINATING,
    component: "control_plane",
    description: "The Eviction API counts terminating pods as healthy.",
    invariant: "Disruption budget",
    checker: "k8s_budget_respected",
    scenario: "kubernetes",
  },
  {
    id: ROLLOUT_DOES_NOT_WAIT,
    component: "control_plane",
    description: "A rolling update deletes the next pod before the last one is Ready.",
    invariant: "Rollout order",
    checker: "k8s_rollout_in_order",
    scenario: "kubernetes",
  },
];
