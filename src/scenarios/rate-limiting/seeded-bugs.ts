/** A mistake that can be switched on, to show that the checker finds it. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { KEY_PER_REQUEST } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: KEY_PER_REQUEST,
    component: "gateway",
    description: "Every request is counted under a key of its own, so the limit never applies.",
    invariant: "Bounded burst",
    checker: "rate_limit_burst_bounded",
    scenario: "rate-limiting",
  },
];
