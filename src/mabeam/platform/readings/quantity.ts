/** The name and the unit under which pages show a live metric. */

import type { Node } from "#beam/kernel/index.ts";
import { isLogarithmic } from "../../tuning/measure/index.ts";
import { type Goal, goalText } from "../../tuning/model/index.ts";
import type { VariableMetric } from "../../variables/index.ts";
import { withRatioTitle } from "./metric-titles.ts";

/** A metric with its unit, as the axis of a plot shows it. */
export interface Quantity extends VariableMetric {
  readonly unit: string;
  /** Whether measurements are averaged on a logarithmic scale, as those of a quantile are. */
  readonly isLog: boolean;
}

/** The name and unit of a goal's metric. `named` is the label that a variable has given to its objective, such as "read time (ms)". */
export function quantityOf(nodes: readonly Node[], goal: Goal, named = goal.key): Quantity {
  const { name, unit } = goalText(goal);
  const isUnnamed = [goal.key, goal.metric.id].includes(named);
  const usual = goal.statistic === "ratio" && unit !== "%" ? withRatioTitle(nodes, goal, goal.key) : name;
  const own = isUnnamed ? usual : named.replace(` (${unit})`, "").replace(` (${goal.metric.unit})`, "");
  return { name: own, unit, isMaximized: goal.isMaximized, isLog: isLogarithmic(goal) };
}
