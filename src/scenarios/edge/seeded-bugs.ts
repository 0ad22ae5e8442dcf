/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import {
  COUNTS_OLD_SYNC,
  IGNORES_BATTERY,
  IGNORES_MEMORY,
  SYNC_NEVER_RETRIED,
  SYNCS_EVERY_TICK,
} from "./model/names.ts";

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
    description: "A device begins the measurements for votes and trials without checking its memory.",
    invariant: "Memory budget",
    checker: "edge_memory_budget",
    parameters: { memoryKilobytes: 80 },
    plan: ["at 0.5 s: propose learning_rate = 0.05"],
  },
  {
    ...inAgent,
    id: SYNC_NEVER_RETRIED,
    description: "A device waits for ever for the answer to a sync that an outage has lost.",
    invariant: "Catch-up",
    checker: "edge_catches_up",
  },
  {
    ...inAgent,
    id: SYNCS_EVERY_TICK,
    description: "A device syncs at every tick, without waiting for the answer or the pause.",
    invariant: "Bandwidth budget",
    checker: "edge_bandwidth_budget",
  },
  {
    ...inAgent,
    id: COUNTS_OLD_SYNC,
    description: "A catch-up counts a sync from before the outage, so it exchanges no model.",
    invariant: "Current after catch-up",
    checker: "edge_caught_up_is_current",
  },
];
