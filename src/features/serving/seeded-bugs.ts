/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";
import { CACHES_ROUTE, MIXES_UP_BATCH } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: MIXES_UP_BATCH,
    component: "model replica",
    description:
      "A batch's results are handed out in reverse order, so callers get each other's predictions.",
    invariant: "Prediction matches version",
    checker: "serving_prediction_matches_version",
    scenario: "serving",
  },
  {
    id: CACHES_ROUTE,
    component: "inference gateway",
    description: "When a canary ends, the gateway keeps its last route and misses the promotion or rollback.",
    invariant: "Live versions only",
    checker: "serving_routes_to_live_version",
    scenario: "serving",
  },
];
