/**
 * Allocation and payments for packages of hours.
 *
 * - `together`: a combinatorial auction that maximises total value; each winner pays the loss that it causes the others (Vickrey,
 *   Clarke and Groves). Winners are found exactly by branch and bound, which suits only small sales because the problem is
 *   NP-hard (Rothkopf, Pekeč and Harstad 1998).
 * - `hour_by_hour`: each hour is a separate second-price auction. A bidder that wins only part of what it needs has paid for
 *   nothing (the exposure problem).
 */

import { sum } from "#beam/numeric/index.ts";
import type { Award } from "../mechanism.ts";
import { HOURS, type Hours, type PackageBid } from "../package.ts";
import type { PackageRule } from "../rule-names.ts";

/** In these awards, `units` is a set of hours. */
export function sellPackages(rule: PackageRule, bids: readonly PackageBid[]): readonly Award[] {
  return rule === "together" ? sellTogether(bids) : sellHourByHour(bids);
}

function sellTogether(bids: readonly PackageBid[]): readonly Award[] {
  const { worth, won } = bestAllocation(bids);
  return won.map((units, winner) => {
    if (units === 0) return { units, payment: 0 };
    const others = bids.map((bid, i) => (i === winner ? [] : bid));
    const own = bids[winner]?.find(({ hours }) => hours === units)?.credits ?? 0;
    return { units, payment: bestAllocation(others).worth - (worth - own) };
  });
}

export type Allocation = { readonly worth: number; readonly won: readonly Hours[] };

/** The allocation worth most, one package for each bidder at most. Among equals, the first bidders are served. */
export function bestAllocation(bids: readonly PackageBid[]): Allocation {
  const most = bids.map((bid) => Math.max(0, ...bid.map(({ credits }) => credits)));
  const hope = most.map((_, i) => sum(most.slice(i)));
  let best: Allocation = { worth: -1, won: [] };
  const branch = (at: number, taken: Hours, { worth, won }: Allocation): void => {
    if (worth + (hope[at] ?? 0) <= best.worth) return;
    if (at === bids.length) {
      best = { worth, won };
      return;
    }
    for (const { hours, credits } of bids[at] ?? [])
      if ((hours & taken) === 0)
        branch(at + 1, taken | hours, { worth: worth + credits, won: [...won, hours] });
    branch(at + 1, taken, { worth, won: [...won, 0] });
  };
  branch(0, 0, { worth: 0, won: [] });
  return best;
}

function sellHourByHour(bids: readonly PackageBid[]): readonly Award[] {
  const awards = bids.map(() => ({ units: 0, payment: 0 }));
  for (let hour = 0; hour < HOURS; hour++) {
    const offers = bids.map((bid) => bid.find(({ hours }) => hours === 1 << hour)?.credits ?? 0);
    const [highest = 0, second = 0] = [...offers].sort((a, b) => b - a);
    const award = highest === 0 ? undefined : awards[offers.indexOf(highest)];
    if (award === undefined) continue;
    award.units |= 1 << hour;
    award.payment += second;
  }
  return awards;
}
