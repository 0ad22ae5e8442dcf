/** The alerts of all nodes as one history. Several nodes may see the same trouble; as in Alertmanager, it is one alert. */

import type { Node } from "#beam/kernel/index.ts";
import { readAlertBook } from "#foundation/health/index.ts";
import { alertRulesIn } from "./alert-rules.ts";

export interface AlertRecord {
  readonly rule: string;
  readonly title: string;
  /** `n2:config_server`, a node, an agent, `proposal 4` or `cluster`. */
  readonly subject: string;
  readonly firedAtUs: number;
  /** Null while it is firing. */
  readonly resolvedAtUs: number | null;
  /** The nodes that raised it. */
  readonly nodes: readonly string[];
}

/** Oldest first. Alerts of one rule and subject that overlap in time are merged. */
export function readAlertHistory(nodes: readonly Node[]): readonly AlertRecord[] {
  const history: AlertRecord[] = [];
  for (const alert of nodes.flatMap(alertsOn).sort((a, b) => a.firedAtUs - b.firedAtUs)) {
    const index = history.findLastIndex(
      ({ rule, subject }) => rule === alert.rule && subject === alert.subject,
    );
    const earlier = history[index];
    if (earlier === undefined || endOf(earlier) < alert.firedAtUs) history.push(alert);
    else {
      const { resolvedAtUs } = endOf(earlier) < endOf(alert) ? alert : earlier;
      history[index] = { ...earlier, resolvedAtUs, nodes: [...new Set([...earlier.nodes, ...alert.nodes])] };
    }
  }
  return history;
}

function endOf({ resolvedAtUs }: AlertRecord): number {
  return resolvedAtUs ?? Number.POSITIVE_INFINITY;
}

function alertsOn(node: Node): readonly AlertRecord[] {
  const { open = [], lately = [] } = readAlertBook(node) ?? {};
  const rules = alertRulesIn(node);
  return [...lately, ...open.map((alert) => ({ ...alert, resolvedUs: null }))].map(
    ({ rule, subject, raisedUs, resolvedUs }) => {
      const title = rules.find(({ id }) => id === rule)?.title ?? rule;
      return { rule, title, subject, firedAtUs: raisedUs, resolvedAtUs: resolvedUs, nodes: [node.name] };
    },
  );
}
