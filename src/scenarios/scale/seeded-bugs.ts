/** A mistake that can be switched on, to show that the checker finds it. */

import type { SeededBug } from "#analysis/seeded-bug.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: "keeper_spawns_unlinked",
    component: "district keeper",
    description:
      "A keeper spawns its processes without a link, so it misses their exits and they outlive it.",
    invariant: "Process accounting",
    checker: "nobody_lost",
    scenario: "million",
  },
];
