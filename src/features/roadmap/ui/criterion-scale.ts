/** Places a criterion's values on a linear scale of its own, from worse (0) to better (1). */

import type { CriterionRow } from "../view/assigns.ts";

type Scaled = Pick<CriterionRow, "limit" | "unit" | "before" | "after">;

/** A value that was not observed, such as the delay of an alert that never fired, is the worst. */
export function scaleOf({ limit, unit, before, after }: Scaled): (value: number | null) => number {
  const isMoreBetter = limit.comparison.startsWith(">") || (limit.comparison === "=" && limit.value > 0);
  const values = [before?.number ?? 0, after?.number ?? 0];
  // The scale reaches past the target, so that there is room to miss it.
  const end = isMoreBetter && unit.startsWith("%") ? 100 : 1.5 * limit.value;
  const [min, max] = [Math.min(0, ...values), Math.max(end, ...values) || 1];
  return (value) => {
    if (value === null) return 0;
    const share = (value - min) / (max - min);
    return isMoreBetter ? share : 1 - share;
  };
}
