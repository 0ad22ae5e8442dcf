/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { NULL_FOR_NONE, STATE_DROPPED } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: STATE_DROPPED,
    component: "Python bridge",
    description: "A process forgets the state that its Python call returned.",
    invariant: "State carried over",
    checker: "python_state_carried_over",
    scenario: "python-objective",
  },
  {
    id: NULL_FOR_NONE,
    component: "Python bridge",
    description: "The first state is passed as JSON's null instead of Python's None, so every call raises.",
    invariant: "Calls succeed",
    checker: "python_calls_succeed",
    scenario: "python-objective",
  },
];
