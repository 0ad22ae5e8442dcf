/**
 * Packages: sets of hours that an agent wants in full or not at all.
 *
 * A set of hours is a bit mask. Within a bid, single hours add up, but only one of the longer packages counts: an agent that
 * needs three consecutive hours lists each acceptable slot.
 */

export type Hours = number;

export type Package = { readonly hours: Hours; readonly credits: number };
export type PackageBid = readonly Package[];

/** The number of distinct hours sold in one round. */
export const HOURS = 8;
const PLACES = Array.from({ length: HOURS }, (_, place) => place);
const CREDITS_MAX = 1_000;

export function hoursIn(hours: Hours): number {
  return placesOf(hours).length;
}

/** The hours in a set, from 0. */
export function placesOf(hours: Hours): readonly number[] {
  return PLACES.filter((place) => (hours & (1 << place)) !== 0);
}

/** How many hours a bid is for. */
export function hoursWanted(bid: PackageBid): number {
  const needs = hoursIn(bid[0]?.hours ?? 0);
  return needs === 1 ? bid.length : needs;
}

/** The value of these hours under a bid. An incomplete package is worth nothing. */
export function worthOfHours(bid: PackageBid, hours: Hours): number {
  let [single, best] = [0, 0];
  for (const { hours: wanted, credits } of bid) {
    if ((wanted & hours) !== wanted) continue;
    if (hoursIn(wanted) === 1) single += credits;
    else best = Math.max(best, credits);
  }
  return single + best;
}

/** As much of a bid as the credits would cover if all of it were won. */
export function affordablePackages(bid: PackageBid, credits: number): PackageBid {
  let left = credits;
  return bid.filter((one) => {
    left -= one.credits;
    return left >= 0;
  });
}

/** Splits a bid's first package into single hours, each at the package's average value per hour. */
export function hourByHour([first]: PackageBid): PackageBid {
  if (first === undefined) return [];
  const credits = Math.floor(first.credits / hoursIn(first.hours));
  return placesOf(first.hours).map((place) => ({ hours: 1 << place, credits }));
}

/** Validates an untrusted package bid. */
export function isPackageBid(value: unknown): value is PackageBid {
  if (!Array.isArray(value) || value.length > HOURS) return false;
  return value.every(
    (one: Partial<Package> | null) =>
      isWhole(one?.hours, (1 << HOURS) - 1) && isWhole(one?.credits, CREDITS_MAX),
  );
}

function isWhole(value: unknown, most: number): boolean {
  return Number.isInteger(value) && (value as number) >= 1 && (value as number) <= most;
}
