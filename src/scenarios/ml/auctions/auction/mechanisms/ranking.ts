/**
 * The allocation that all priced mechanisms share: each unit demanded is a separate bid, and the highest bids win.
 *
 * A bidder's values never increase, so its better units always rank before its worse ones. This greedy allocation therefore
 * maximises welfare.
 */

import type { Sale } from "../mechanism.ts";

export type UnitBid = { readonly bidder: number; readonly value: number };

export type Ranking = {
  /** Highest first. */
  readonly won: readonly UnitBid[];
  readonly lost: readonly UnitBid[];
  /** Units won, by bidder. */
  readonly units: readonly number[];
};

export function rank({ supply, reserve, demands }: Sale): Ranking {
  const bids = demands.flatMap((demand, bidder) =>
    demand.filter((value) => value >= reserve).map((value): UnitBid => ({ bidder, value })),
  );
  bids.sort((a, b) => b.value - a.value || a.bidder - b.bidder);
  const units = new Array<number>(demands.length).fill(0);
  const won = bids.slice(0, supply);
  for (const { bidder } of won) units[bidder] = (units[bidder] ?? 0) + 1;
  return { won, lost: bids.slice(supply), units };
}
