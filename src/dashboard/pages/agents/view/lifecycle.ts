/** The lifecycle requests that the cluster accepts for an agent in a given status. */

import { type AgentStatus, nextStatus } from "#mabeam/agents/core/index.ts";

const VERBS = ["start", "suspend", "resume", "stop", "retire", "migrate"] as const;

export type Verb = (typeof VERBS)[number];

export function verbsFor(status: AgentStatus | "paused"): readonly Verb[] {
  // The log does not know that a node is paused.
  return VERBS.filter((verb) => nextStatus(status === "paused" ? "running" : status, verb).ok);
}
