/**
 * Packages: hours that an agent wants together or not at all.
 *
 * A set of hours is a whole number with a bit for each. In a bid single hours add up, and of longer packages only one counts:
 * whoever needs three hours in a row names each place where they would do.
 */

export type Hours = number;

export type Package = { readonly hours: Hours; readonly credits: number };
export type PackageBid = readonly Package[];

/** Hours that can be told apart in one round. */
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

/** Credits that these hours are worth by a bid: a package that is not whole is worth nothing. */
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

/** The first package of a bid, hour by hour: for each as much as it is worth on average. */
export function hourByHour([first]: PackageBid): PackageBid {
  if (first === undefined) return [];
  const credits = Math.floor(first.credits / hoursIn(first.hours));
  return placesOf(first.hours).map((place) => ({ hours: 1 << place, credits }));
}

/** Whether something that came from outside is a bid. */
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
