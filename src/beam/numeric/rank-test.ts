/**
 * The Mann–Whitney U test (1947): whether one sample's values tend to be smaller than another's. It uses only ranks, so it
 * is robust to outliers.
 */

import { assert } from "../base/index.ts";
import { normalCdf } from "./normal.ts";

/**
 * Two-sided p-value, by the normal approximation with tie and continuity corrections. Accurate from about 8 values per
 * sample.
 */
export function rankTestP(a: readonly number[], b: readonly number[]): number {
  assert(a.length > 0 && b.length > 0, "a rank test needs two samples");
  const all = [...a.map((value) => ({ value, isA: true })), ...b.map((value) => ({ value, isA: false }))];
  all.sort((one, other) => one.value - other.value);
  let rankSum = 0;
  let tied = 0;
  for (let from = 0, to = 0; from < all.length; from = to) {
    while (to < all.length && all[to]?.value === all[from]?.value) to++;
    const size = to - from;
    tied += size * size * size - size;
    // Equal values share the mean of their ranks.
    const rank = (from + 1 + to) / 2;
    for (let i = from; i < to; i++) if (all[i]?.isA) rankSum += rank;
  }
  const [n, m, total] = [a.length, b.length, all.length];
  const off = Math.abs(rankSum - (n * (total + 1)) / 2) - 0.5;
  const variance = ((n * m) / 12) * (total + 1 - tied / (total * (total - 1)));
  if (variance === 0 || off <= 0) return 1;
  return 2 * normalCdf(-off / Math.sqrt(variance));
}
