/** Spreads a sweep that is too long for CI over several days. */

const MS_PER_DAY = 86_400_000;

/** Every `days`-th item, from an offset that moves on each day. With `MABEAM_NO_ROTATION=1`, all items. */
export function todaysShare<T>(items: readonly T[], days: number): readonly T[] {
  if (process.env["MABEAM_NO_ROTATION"] === "1") return items;
  const today = Math.floor(Date.now() / MS_PER_DAY);
  return items.filter((_, index) => index % days === today % days);
}

/** Today's share of the seeds 1 to `count`. */
export function todaysSeeds(count: number, days: number): readonly number[] {
  const seeds = Array.from({ length: count }, (_, index) => index + 1);
  return todaysShare(seeds, days);
}
