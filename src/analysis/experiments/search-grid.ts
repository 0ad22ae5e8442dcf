/** The values that a search may try for a variable, and where they lie on its scale. */

import { exp, ln } from "#beam/numeric/index.ts";
import type { SearchVariable } from "./search-types.ts";
import type { SweepValue } from "./sweep.ts";

type Domain = Pick<SearchVariable, "current" | "min" | "max" | "isWhole" | "choices" | "isLog">;

/** The grid's steps over a variable's scale. Finer ones would tell values apart by noise. */
const STEPS = 128;
/** Up to this many integers are each offered to `isValid`, which may accept only a few, such as the powers of two. */
const INTEGERS_MAX = 100_000;
const DIGITS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15];

/** The valid values to try, with the current one. A variable of free text has only that. */
export function listGrid(domain: Domain, isValid?: (value: SweepValue) => boolean): readonly SweepValue[] {
  const { current, choices, min, max, isWhole } = domain;
  const keep = (value: SweepValue): boolean => value === current || (isValid?.(value) ?? true);
  if (choices !== undefined) return choices.filter(keep);
  if (min === undefined || max === undefined) return [current];
  const at = (step: number): number =>
    domain.isLog ? min * exp((step / STEPS) * ln(max / min)) : min + (step / STEPS) * (max - min);
  const roundedAt = (step: number): number => {
    const [value, slack] = [at(step), (at(step) - at(step - 1)) / 2];
    if (min < 0 && Math.abs(value) <= slack) return 0;
    const rounded = DIGITS.map((digits) => Number(value.toPrecision(digits)));
    const roundest = rounded.find((one) => Math.abs(one - value) <= slack) ?? value;
    return isWhole ? Math.round(roundest) : roundest;
  };
  const inner = Array.from({ length: STEPS - 1 }, (_, step) => roundedAt(step + 1));
  const integers =
    isWhole && max - min <= INTEGERS_MAX && !inner.every(keep)
      ? Array.from({ length: max - min }, (_, step) => min + step).filter(keep)
      : [];
  const sparse = integers.length <= STEPS ? integers : [];
  return [...new Set([min, max, Number(current), ...inner, ...sparse])].filter(keep).sort((a, b) => a - b);
}

/** Where a value lies on the variable's scale, from 0 to 1. Choices lie in the middle of equal cells. */
export function placeOf({ choices, min, max, isLog }: Domain, value: SweepValue): number {
  if (choices !== undefined) return (choices.indexOf(value) + 0.5) / choices.length;
  if (min === undefined || max === undefined) return 0.5;
  return isLog ? ln(Number(value) / min) / ln(max / min) : (Number(value) - min) / (max - min);
}

/** The value of the grid that is nearest to a place. */
export function valueNear(variable: SearchVariable, place: number): SweepValue {
  const gaps = variable.grid.map((value) => Math.abs(placeOf(variable, value) - place));
  return variable.grid[gaps.indexOf(Math.min(...gaps))] as SweepValue;
}

/** The largest difference between two points in any variable, as a share of its scale. Different choices are 1 apart. */
export function distanceBetween(
  variables: readonly SearchVariable[],
  one: readonly SweepValue[],
  other: readonly SweepValue[],
): number {
  const gaps = variables.map((variable, at) => {
    const [a, b] = [one[at] as SweepValue, other[at] as SweepValue];
    return variable.choices ? Number(a !== b) : Math.abs(placeOf(variable, a) - placeOf(variable, b));
  });
  return Math.max(...gaps);
}
