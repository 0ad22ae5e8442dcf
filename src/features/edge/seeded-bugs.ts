/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";
import { IGNORES_BATTERY, IGNORES_MEMORY, SYNC_NEVER_RETRIED } from "./model/names.ts";

const inAgent = { component: "agent", scenario: "edge" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...inAgent,
    id: IGNORES_BATTERY,
    description: "A device trains without looking at its battery.",
    invariant: "Battery budget",
    checker: "edge_battery_budget",
  },
  {
    ...inAgent,
    id: IGNORES_MEMORY,
    description: "A device copies its model for votes and trials without checking its memory.",
    invariant: "Memory budget",
    checker: "edge_memory_budget",
  },
  {
    ...inAgent,
    id: SYNC_NEVER_RETRIED,
    description: "A device waits for ever for the answer to a sync that an outage has lost.",
    invariant: "Catch-up",
    checker: "edge_catches_up",
  },
];
