/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { KEEPS_SHARING } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: KEEPS_SHARING,
    component: "agent",
    description: "An agent goes on averaging its model after sharing has stopped.",
    invariant: "Agents learn alone while sharing is off",
    checker: "specialist_learns_alone",
    scenario: "learning-together",
    plan: ["at 2 s: start sharing models", "at 3 s: stop sharing models"],
  },
];
