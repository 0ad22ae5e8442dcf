/** A mistake that can be switched on, to show that the checker finds it. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";
import { STATE_DROPPED } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: STATE_DROPPED,
    component: "Python bridge",
    description: "A process forgets the state that its Python call returned.",
    invariant: "State carried over",
    checker: "python_state_carried_over",
    scenario: "python-objective",
  },
];
