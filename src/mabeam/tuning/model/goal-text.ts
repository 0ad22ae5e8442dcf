/** A live metric in words, from the title of its definition. */

import type { Goal, Loop } from "./config.ts";
import { criteriaOf } from "./config.ts";
import type { Trial } from "./state.ts";

export interface GoalText {
  /** "share of stale reads". */
  readonly name: string;
  readonly unit: string;
  /** From the metric's own unit to `unit`. */
  readonly scale: number;
}

const MS_PER_SMALL_UNIT = new Map(Object.entries({ ns: 1e-6, us: 1e-3, µs: 1e-3 }));

/** A time that is recorded in ns or µs is shown in ms. Any other unit stays. */
export function readableUnit(unit: string): Pick<GoalText, "unit" | "scale"> {
  const scale = MS_PER_SMALL_UNIT.get(unit);
  return scale === undefined ? { unit, scale: 1 } : { unit: "ms", scale };
}

export function goalText({ metric, statistic, per, limit }: Goal): GoalText {
  const title = metric.title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase());
  if (statistic === "rate") return { name: `${title} per second`, unit: "", scale: 1 };
  if (statistic !== "ratio") return { name: `${statistic} ${title}`, ...readableUnit(metric.unit) };
  const isShare = per.includes(metric.id) || (limit !== null && limit <= 1);
  return isShare
    ? { name: `share of ${title}`, unit: "%", scale: 100 }
    : { name: `ratio of ${title}`, unit: "", scale: 1 };
}

/** The constraint that has decided a live trial in the place of its objective. */
export function decisiveGoal(loop: Loop, { changes, decidedBy }: Trial): Goal | undefined {
  return decidedBy === undefined
    ? undefined
    : criteriaOf(loop, changes).constraints.find(({ key }) => key === decidedBy);
}
