/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { ENDS_AGAIN, IGNORES_DEADLINE, SKIPS_DEPENDENCY, WAITS_FOR_LOST_AGENT } from "./model/names.ts";

const where = { component: "session manager", scenario: "ml-sessions" };

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...where,
    id: IGNORES_DEADLINE,
    description: "A session goes on after its deadline.",
    invariant: "Deadlines",
    checker: "ml_sessions_meet_deadlines",
  },
  {
    ...where,
    id: WAITS_FOR_LOST_AGENT,
    description: "A step is sent once, and its answer is awaited for ever.",
    invariant: "Steps are retried",
    checker: "ml_session_steps_retried",
  },
  {
    ...where,
    id: SKIPS_DEPENDENCY,
    description: "A tool runs although one of its inputs is missing.",
    invariant: "Exact answers",
    checker: "ml_workflow_answers_exact",
  },
  {
    ...where,
    id: ENDS_AGAIN,
    description: "A request to cancel a session that has ended overwrites its outcome.",
    invariant: "One ending",
    checker: "ml_sessions_end_once",
    plan: ["at 1.5 s: cancel ml session 1", "at 2 s: cancel ml session 1", "at 7 s: cancel ml session 1"],
  },
];
