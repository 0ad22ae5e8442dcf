/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { BUG_OF } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: BUG_OF.fencing,
    component: "model_store",
    description: "The model store accepts a write with an old fencing token.",
    invariant: "Newest model published",
    checker: "published_model_never_older",
    scenario: "primitives",
    plan: ["at 2.5 s: stall the lock holder by 6000 ms"],
    seed: 2,
  },
  {
    id: BUG_OF.barrier,
    component: "agent",
    description: "An agent asks for the average without waiting at the barrier.",
    invariant: "Rounds do not mix",
    checker: "rounds_do_not_mix",
    scenario: "primitives",
  },
  {
    id: BUG_OF.clocks,
    component: "agent",
    description: "An agent does not merge the vector clock of a message into its own.",
    invariant: "Clocks match causality",
    checker: "vector_clocks_match_causality",
    scenario: "primitives",
  },
  {
    id: BUG_OF.escrow,
    component: "compute_budget",
    description: "A node spends while its copy of the counter is below the limit, whatever its share.",
    invariant: "Budget kept",
    checker: "compute_budget_kept",
    scenario: "primitives",
    plan: ["at 1.5 s: cut off n3 for 3 s"],
  },
];
