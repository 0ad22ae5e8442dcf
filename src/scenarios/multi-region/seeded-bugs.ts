/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { ACKS_BEFORE_COMMIT, BILLS_STOPPED_AGENTS } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: ACKS_BEFORE_COMMIT,
    component: "region_gateway",
    description: "The gateway acknowledges a write before it is committed, which hides the latency.",
    invariant: "Acknowledged writes",
    checker: "regions_acknowledged_is_committed",
    scenario: "multi-region",
  },
  {
    id: BILLS_STOPPED_AGENTS,
    component: "dispatcher",
    description: "The meter keeps running while an on-demand agent is stopped.",
    invariant: "Billing",
    checker: "regions_billed_only_while_running",
    scenario: "multi-region",
  },
];
