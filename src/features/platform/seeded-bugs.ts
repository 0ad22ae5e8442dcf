/** Seeded bugs of the platform. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";
import { CALL_SEEDED_BUGS } from "./calls/invariants.ts";
import { FOUNDATION_SEEDED_BUGS } from "./foundation/index.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  ...FOUNDATION_SEEDED_BUGS,
  ...CALL_SEEDED_BUGS,
  {
    id: "placement_keeps_fenced_copies",
    component: "distributed supervision",
    description: "After a partition heals, a node keeps running agents that were restarted elsewhere.",
    invariant: "P4",
    checker: "placement_fenced",
    scenario: "platform",
  },
  {
    id: "agent_ignores_replicas",
    component: "agents",
    description: "An agent that is restarted on another node ignores its replicas and starts untrained.",
    invariant: "No lost training",
    checker: "agent_resumes_from_replica",
    scenario: "platform",
  },
];
