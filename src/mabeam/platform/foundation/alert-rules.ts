/** The alerts on coordination. Each rule fires on the health monitor's condition with the same id. */

import type { Context } from "#beam/kernel/index.ts";
import type { AlertRule } from "#foundation/alerts/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";

/** Further rules. Each fires on the `conditions` with its id in a service's health check; `conditionRule` makes one. */
export const ADDED_ALERT_RULES = defineHook<AlertRule>("alert_rules");

export function conditionRule(id: string, title: string, options: Partial<AlertRule> = {}): AlertRule {
  const reading = { metric: id, measure: "last", unit: "", over: "each", windowUs: 1 } as const;
  return { id, title, ...reading, when: "above", threshold: 0, forUs: 0, slackPercent: 0, ...options };
}

export const SEARCH_STALLED = "search_stalled";

export const ALERT_RULES: readonly AlertRule[] = [
  // Three health checks in a row: an election with a split vote can span two.
  conditionRule("no_leader", "No Raft leader", { forUs: 2_000_000 }),
  conditionRule("proposal_stalled", "Proposal stalled", { forUs: 5_000_000 }),
  conditionRule("service_unhealthy", "Service unhealthy"),
  conditionRule("agent_unresponsive", "Agent unresponsive"),
  // Fires at the third restart within 10 s, and resolves after 10 s without one.
  conditionRule("restart_storm", "Restart storm", {
    unit: "restarts in 10 s",
    threshold: 2,
    slackPercent: 75,
  }),
  // Longer than a failover, and than `proposal_stalled`, which names one of its causes.
  conditionRule(SEARCH_STALLED, "Search stalled", { forUs: 6_000_000 }),
];

/** The rules that a node evaluates. */
export function alertRulesIn(where: Pick<Context, "code">): readonly AlertRule[] {
  return [...ALERT_RULES, ...ADDED_ALERT_RULES.valuesIn(where)];
}
