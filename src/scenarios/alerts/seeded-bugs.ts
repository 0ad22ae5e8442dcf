/** Seeded bugs of alerts. */

import type { SeededBug } from "#analysis/seeded-bug.ts";

const ofAlerts = { component: "alerts", scenario: "wake-me" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...ofAlerts,
    id: "alerts_call_again",
    description: "A firing alert notifies again at every evaluation.",
    invariant: "A1",
    checker: "alerts_called_once",
  },
  {
    ...ofAlerts,
    id: "alerts_dropped",
    description: "An alert whose condition has cleared is dropped without being resolved.",
    invariant: "A2",
    checker: "alerts_accounted_for",
  },
];
