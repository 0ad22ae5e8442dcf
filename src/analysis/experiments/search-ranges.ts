/**
 * Chooses the starting values and the ranges from the ranked points.
 *
 * Invariant: the ranges form a box that holds no point which did worse than the best.
 */

import { sumBy } from "#beam/numeric/index.ts";
import { isInRange, type VariableRange } from "#mabeam/tuning/model/index.ts";
import { distanceBetween, placeOf } from "./search-grid.ts";
import { fixedRanges, initialPoint, type Point } from "./search-plan.ts";
import type { RankedPoint } from "./search-ranking.ts";
import type { SearchPlan } from "./search-types.ts";
import type { SweepValue } from "./sweep.ts";

/** A good point this near to a worse one, as a share of the scale, lies at a cliff: on another seed it may be beyond it. */
export const CLIFF_DISTANCE = 0.03;
/** A start this far from every worse point is safely inside. Farther out, values may tie only because the load never reached them. */
const START_CLEARANCE = 0.15;
/** Tuned metrics within this share of each other are equally good. */
export const REGRET_TIE = 0.03;
/** Each variable with a range doubles the corners to confirm, so the others keep their starting value. */
const RANGED_MAX = 3;

export function isSamePoint(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.every((value, at) => value === other[at]);
}

/** The distance to the nearest point that did worse. */
function clearanceOf({ variables }: SearchPlan, ranked: readonly RankedPoint[], values: Point): number {
  return Math.min(
    1,
    ...ranked.flatMap((one) => (one.isGood ? [] : distanceBetween(variables, values, one.values))),
  );
}

/** The good points that are not at a cliff, or all good points if each is. */
function listSafe(plan: SearchPlan, ranked: readonly RankedPoint[]): readonly RankedPoint[] {
  const good = ranked.filter(({ isGood }) => isGood);
  const clear = good.filter(({ values }) => clearanceOf(plan, ranked, values) > CLIFF_DISTANCE);
  return clear.length > 0 ? clear : good;
}

/** The one of `points` that is farthest from any worse point. */
export function findSafest(
  plan: SearchPlan,
  ranked: readonly RankedPoint[],
  points: readonly RankedPoint[],
): RankedPoint | undefined {
  const clearances = points.map(({ values }) => clearanceOf(plan, ranked, values));
  return points[clearances.indexOf(Math.max(...clearances))];
}

/** The best safe point. Among equally good ones, it is the run's own values, the nearest to them that is safely inside, or else the safest. */
export function chooseStart(plan: SearchPlan, ranked: readonly RankedPoint[]): RankedPoint | undefined {
  const safe = listSafe(plan, ranked);
  const isTied = ({ regret }: RankedPoint): boolean => regret <= (safe[0]?.regret ?? 0) + REGRET_TIE;
  const own = ranked.find(({ isGood, values }) => isGood && isSamePoint(values, initialPoint(plan)));
  if (own !== undefined && isTied(own)) return own;
  const tied = safe.filter(isTied);
  const inside = tied.filter(({ values }) => clearanceOf(plan, ranked, values) >= START_CLEARANCE);
  const changes = inside.map(({ values }) =>
    sumBy([...plan.variables.entries()], ([at, variable]) =>
      distanceBetween([variable], [variable.current], [values[at] as SweepValue]),
    ),
  );
  return inside[changes.indexOf(Math.min(...changes))] ?? findSafest(plan, ranked, tied);
}

export function isInside(ranges: readonly VariableRange[], values: Point): boolean {
  return ranges.every((range, at) => isInRange(range, values[at] as SweepValue));
}

/** Each combination of the ranges' ends and choices. Neighbouring corners differ in `parity`. */
export function listCorners(
  ranges: readonly VariableRange[],
): readonly { readonly values: Point; readonly parity: number }[] {
  return ranges.reduce<readonly { values: Point; parity: number }[]>(
    (corners, { start, min = start, max = start, choices = [...new Set([min, max])] }) =>
      corners.flatMap(({ values, parity }) =>
        choices.map((value, at) => ({ values: [...values, value], parity: (parity + at) % 2 })),
      ),
    [{ values: [], parity: 0 }],
  );
}

/**
 * Grows a box from the start, by one safe point after another, as far as `canConfirm` allows. With `within`, which is a box that
 * failed its confirmation, it stays inside that box.
 */
export function growRanges(
  plan: SearchPlan,
  ranked: readonly RankedPoint[],
  start: Point,
  {
    within,
    canConfirm,
  }: {
    within?: readonly VariableRange[] | undefined;
    canConfirm: (ranges: readonly VariableRange[]) => boolean;
  },
): readonly VariableRange[] {
  const { variables } = plan;
  const isConfirmed = ({ runs }: RankedPoint): boolean => runs.some(({ stage }) => stage === "confirmation");
  const candidates = listSafe(plan, ranked)
    .filter(({ values }) => within === undefined || isInside(within, values))
    .toSorted((a, b) => Number(isConfirmed(b)) - Number(isConfirmed(a)));
  const spreads = variables.map((variable, at) => {
    const places = [start, ...candidates.map(({ values }) => values)].map((one) =>
      placeOf(variable, one[at] as SweepValue),
    );
    return Math.max(...places) - Math.min(...places);
  });
  const widest = [...spreads.keys()]
    .sort((a, b) => (spreads[b] ?? 0) - (spreads[a] ?? 0))
    .slice(0, RANGED_MAX);
  const worse = ranked.filter(({ isGood, values }) => !isGood && !isSamePoint(values, start));
  let ranges = fixedRanges(plan, start);
  for (const { values } of candidates) {
    const grown = ranges.map((range, at): VariableRange => {
      const value = values[at] as SweepValue;
      if (!widest.includes(at) || isInRange(range, value)) return range;
      const choices = variables[at]?.choices?.filter((one) => one === value || isInRange(range, one));
      const ends = [range.min ?? range.start, range.max ?? range.start, value].map(Number);
      return { ...range, ...(choices ? { choices } : { min: Math.min(...ends), max: Math.max(...ends) }) };
    });
    if (worse.every((one) => !isInside(grown, one.values)) && canConfirm(grown)) ranges = grown;
  }
  return ranges;
}
