/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { IGNORES_STUDENTS } from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: IGNORES_STUDENTS,
    component: "agent",
    description: "An agent waits for its students, and then votes by its own measurement anyway.",
    invariant: "Students decide",
    checker: "classroom_students_decide",
    scenario: "platform",
    parameters: { with: "classroom" },
    plan: [
      "at 1 s: let student 1 accept proposal 1 as agent_01",
      "at 1 s: let student 2 reject proposal 1 as agent_02",
      "at 1.5 s: propose learning_rate = 0.05",
    ],
  },
];
