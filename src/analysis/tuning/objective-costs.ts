/** What tuning has gained or cost each objective over a whole run. The page and the command line both show these rows. */

import type { Outcomes, OutcomeTotals } from "../../platform/cluster/index.ts";
import { formatCount } from "../figures/numbers.ts";

export interface NamedObjective {
  readonly id: string;
  readonly title: string;
}

/** The totals at the end of a whole second. */
export interface TimedTotals {
  readonly atS: number;
  readonly totals: OutcomeTotals;
}

export interface ObjectiveCost extends NamedObjective {
  readonly tuned: Outcomes;
  readonly untuned: Outcomes;
}

/** The page's two runs are some seconds apart while they play, so each gives the totals of this many. */
export const COMPARED_SECONDS = 5;

export function objectiveCosts(
  objectives: readonly NamedObjective[],
  tuned: OutcomeTotals,
  untuned: OutcomeTotals,
): readonly ObjectiveCost[] {
  const none = { good: 0, bad: 0 };
  return objectives.map(({ id, title }) => ({
    id,
    title,
    tuned: tuned[id] ?? none,
    untuned: untuned[id] ?? none,
  }));
}

/** "12 of 3 400". */
export function missesText({ good, bad }: Outcomes): string {
  return `${formatCount(bad)} of ${formatCount(good + bad)}`;
}
