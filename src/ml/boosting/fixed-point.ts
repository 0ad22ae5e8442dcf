/**
 * The fixed-point format of gradients and Hessians. They are whole numbers held in doubles, and no sum of them reaches 2⁵³, so every
 * addition is exact and any grouping of the rows gives the same bits.
 *
 * Let there be n < 2ᵇ training rows, with weights w that sum to n. A row's gradient is at most w times the objective's gradient
 * limit, and its Hessian at most w times the Hessian limit. A row contributes a pair:
 *
 *   gradient  in units of limit / 2⁵²⁻ᵇ, so any sum is below n · 2⁵²⁻ᵇ + n < 2⁵³ in magnitude
 *   mass      2ᵇ times the Hessian in units of limit / 2⁵²⁻²ᵇ, plus 1, so any sum is below 2⁵² + 2²ᵇ + 2ᵇ < 2⁵³
 *
 * The low b bits of a sum of masses thus count its rows, and a cell needs two numbers instead of three.
 */

import { assert } from "#beam/base/index.ts";

/** With more rows, too few bits would be left for a Hessian. */
const ROWS_MAX = 4_000_000;

export interface FixedPoint {
  /** 2ᵇ. */
  readonly rowLimit: number;
  /** Units in a gradient at the limit. */
  readonly gradientUnits: number;
  /** Units in a Hessian at the limit. */
  readonly hessianUnits: number;
}

export function fixedPointFor(rows: number): FixedPoint {
  assert(rows <= ROWS_MAX, "boosting learns from at most 4,000,000 rows");
  const rowLimit = powerOfTwoAbove(Math.max(1, rows));
  return { rowLimit, gradientUnits: 2 ** 52 / rowLimit, hessianUnits: 2 ** 52 / rowLimit / rowLimit };
}

/** The number of rows in a sum of masses. */
export function rowsIn(mass: number, rowLimit: number): number {
  return mass - Math.floor(mass / rowLimit) * rowLimit;
}

/** The smallest power of two above a positive number, within limits that leave room to scale it. */
export function powerOfTwoAbove(value: number): number {
  let power = 1;
  while (power <= value && power < 2 ** 1000) power *= 2;
  while (power / 2 > value && power > 2 ** -900) power /= 2;
  return power;
}
