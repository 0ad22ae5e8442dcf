/** Writes a share as a percentage with a fixed number of decimals. */

/** A sum of fractions may miss 0 or 1 by this much. */
const ROUNDING_ERROR = 1e-9;

/** `0.123` is "12%", or "12.3%" with one decimal. Only nothing is "0%", and only the whole "100%". A missing share is a dash. */
export function percentText(share: number | null, decimals = 0): string {
  if (share === null) return "–";
  const step = Number(`1e-${decimals}`);
  const isPart = share > ROUNDING_ERROR && share < 1 - ROUNDING_ERROR;
  return `${(isPart ? Math.min(100 - step, Math.max(step, 100 * share)) : 100 * share).toFixed(decimals)}%`;
}
