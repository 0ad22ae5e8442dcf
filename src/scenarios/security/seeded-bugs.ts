/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { BUGS } from "./model/names.ts";

const IN_GUARD = { component: "security", scenario: "security" };

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...IN_GUARD,
    id: BUGS.trustsAttachedKey,
    description: "A signature is verified against the key that comes with it, whoever owns that key.",
    invariant: "Authenticity",
    checker: "security_votes_authentic",
    seed: 2,
  },
  {
    ...IN_GUARD,
    id: BUGS.skipsRoles,
    description: "Whoever has a valid signature is allowed everything.",
    invariant: "Authorisation",
    checker: "security_permissions_enforced",
  },
  {
    ...IN_GUARD,
    id: BUGS.unchained,
    description: "Each audit entry is hashed by itself, without the hash of the one before.",
    invariant: "Audit",
    checker: "security_audit_chain",
  },
  {
    ...IN_GUARD,
    id: BUGS.ignoresUpdateCheck,
    description: "The round coordinator audits a forged update as denied, and counts it anyway.",
    invariant: "Authentic updates",
    checker: "security_updates_authentic",
    parameters: { with: "federated", nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, localSteps: 2 },
    plan: ["at 1500 ms: forge updates"],
  },
];
