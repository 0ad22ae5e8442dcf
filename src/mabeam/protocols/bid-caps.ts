/**
 * Winsorized bids, so that up to f lying bidders cannot decide an auction.
 *
 * No bid counts for more than the (f + 1)th highest on its side, which an honest agent has reached. A side with at most f
 * bidders therefore counts for nothing, while f + 1 agents that measure severe harm outbid any number of small gains.
 * The bids for a change count only if a majority makes them: a minority can keep the current values, and never impose new ones.
 */

import { toleratedFaults } from "../pbft/index.ts";

/** As for PBFT, except that one of three is a minority too. */
export function toleratedLiars(electors: number): number {
  return electors === 3 ? 1 : toleratedFaults(electors);
}

/** What each bid counts for. A positive amount is for the change, a negative one against it. */
export function cappedBids(wanted: readonly number[], electors: number): readonly number[] {
  const sizesOn = (side: number): readonly number[] =>
    wanted
      .filter((amount) => Math.sign(amount) === side)
      .map(Math.abs)
      .sort((a, b) => b - a);
  const [inFavour, against, liars] = [sizesOn(1), sizesOn(-1), toleratedLiars(electors)];
  const highest = 2 * inFavour.length > electors ? (inFavour[liars] ?? 0) : 0;
  const lowest = 0 - (against[liars] ?? 0);
  return wanted.map((amount) => Math.max(lowest, Math.min(amount, highest)));
}
