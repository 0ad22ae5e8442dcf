/** What tuning has gained or cost each objective over a whole run. */

import type { Outcomes, OutcomeTotals } from "#mabeam/platform/index.ts";
import { formatCount } from "../figures/numbers.ts";

interface NamedObjective {
  readonly id: string;
  readonly title: string;
}

export interface ObjectiveCost extends NamedObjective {
  readonly tuned: Outcomes;
  readonly untuned: Outcomes;
}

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
