/** The name of a ratio on pages. The loop calls it by its metrics' ids, and that text is hashed. */

import type { Node } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { Goal } from "../../tuning/model/index.ts";

/** The titles of users' metrics. Only observers read it. */
export const METRIC_TITLES = defineHook<{ readonly id: string; readonly title: string }>("metric_titles");

/** Replaces "app.writes per app.rows" by "writes per rows" in a text about this goal. */
export function withRatioTitle([node]: readonly Node[], goal: Goal, text: string): string {
  if (node === undefined || goal.statistic !== "ratio") return text;
  const titleOf = (id: string): string =>
    (METRIC_TITLES.valuesIn(node).find((one) => one.id === id)?.title ?? id).replace(
      /^[A-Z](?=[a-z])/,
      (letter) => letter.toLowerCase(),
    );
  return text.replace(goal.key, () => `${titleOf(goal.metric.id)} per ${goal.per.map(titleOf).join(" + ")}`);
}
