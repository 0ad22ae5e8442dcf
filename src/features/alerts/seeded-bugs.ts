/** Seeded bugs of alerts. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";

const ofAlerts = { component: "alerts", scenario: "wake-me" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...ofAlerts,
    id: "alerts_call_again",
    description: "Trouble that goes on is called again each time it is seen.",
    invariant: "A1",
    checker: "alerts_called_once",
  },
  {
    ...ofAlerts,
    id: "alerts_dropped",
    description: "An alert that is over is dropped from the book without being resolved.",
    invariant: "A2",
    checker: "alerts_accounted_for",
  },
];
