/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import {
  FORGETS_LOST_JOBS,
  IGNORES_COOLDOWN,
  IGNORES_RESTART_POLICY,
  MATCHES_ANY_CAPABILITY,
  SKIPS_WARNING,
} from "./model/names.ts";

const scenario = "agent-pools";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: MATCHES_ANY_CAPABILITY,
    component: "load balancer",
    description: "One of the capabilities that a job needs is taken for enough.",
    invariant: "Jobs fit their agents",
    checker: "jobs_fit_agents",
    scenario,
  },
  {
    id: FORGETS_LOST_JOBS,
    component: "load balancer",
    description: "The jobs of a lost agent are forgotten instead of assigned again.",
    invariant: "No lost job",
    checker: "jobs_accounted_for",
    scenario,
  },
  {
    id: SKIPS_WARNING,
    component: "pool manager",
    description: "An agent over its quota is throttled without a warning.",
    invariant: "Quota ladder",
    checker: "quota_ladder_in_order",
    scenario,
  },
  {
    id: IGNORES_COOLDOWN,
    component: "orchestrator",
    description: "A variable is changed again before its cooldown is over.",
    invariant: "Cooldown",
    checker: "orchestration_cooldown",
    scenario,
  },
  {
    id: IGNORES_RESTART_POLICY,
    component: "agents",
    description: "A crashed agent is restarted at once, whatever its restart policy.",
    invariant: "Restart policy",
    checker: "restart_policy_honoured",
    scenario,
  },
];
