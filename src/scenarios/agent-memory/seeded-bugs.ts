/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { LOST_ON_RESTART, SEARCHES_NEWEST_ONLY } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: LOST_ON_RESTART,
    component: "agent",
    description: "A restarted agent discards the memory in its checkpoint.",
    invariant: "Durable memory",
    checker: "memory_survives_restarts",
    scenario: "agent-memory",
    seed: 3,
  },
  {
    id: SEARCHES_NEWEST_ONLY,
    component: "agent",
    description: "A retrieval returns the newest entries instead of the nearest.",
    invariant: "Exact search",
    checker: "memory_search_exact",
    scenario: "agent-memory",
  },
];
