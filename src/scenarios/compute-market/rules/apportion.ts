/** Divides whole credits or slots without losing one to rounding. */

import { sum } from "#beam/numeric/index.ts";

/** Whole shares that add up to `total`, by the largest remainder method. */
export function apportion(total: number, weights: readonly number[]): readonly number[] {
  const all = sum(weights);
  const shares = weights.map((weight) => Math.floor((total * weight) / all));
  const remainder = (i: number): number => (total * (weights[i] as number)) % all;
  const byRemainder = weights.map((_, i) => i).sort((a, b) => remainder(b) - remainder(a));
  const roundedUp = byRemainder.slice(0, total - sum(shares));
  return shares.map((share, i) => share + Number(roundedUp.includes(i)));
}
