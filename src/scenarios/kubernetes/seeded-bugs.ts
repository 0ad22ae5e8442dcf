/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import {
  APPLIES_RAW_RECOMMENDATION,
  COUNTS_TERMINATING,
  OUTDATED_IS_SURPLUS,
  ROLLOUT_DOES_NOT_WAIT,
} from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: COUNTS_TERMINATING,
    component: "control_plane",
    description: "The Eviction API counts terminating pods as healthy.",
    invariant: "Disruption budget",
    checker: "k8s_budget_respected",
    scenario: "kubernetes",
    seed: 2,
  },
  {
    id: ROLLOUT_DOES_NOT_WAIT,
    component: "control_plane",
    description: "A rolling update deletes the next pod before the last one is Ready.",
    invariant: "Rollout order",
    checker: "k8s_rollout_in_order",
    scenario: "kubernetes",
  },
  {
    id: APPLIES_RAW_RECOMMENDATION,
    component: "control_plane",
    description:
      "The autoscaler scales down to its raw recommendation, without the stabilization window and the minimum.",
    invariant: "Stabilized scaling",
    checker: "k8s_scaling_stabilized",
    scenario: "kubernetes",
  },
  {
    id: OUTDATED_IS_SURPLUS,
    component: "control_plane",
    description:
      "The controller takes the pods of an old revision for surplus, and deletes them all at once.",
    invariant: "Quorum kept",
    checker: "k8s_quorum_kept",
    scenario: "kubernetes",
  },
];
