/** Figures of one round that both its picture and the total over rounds use. */

import type { HoursRow, HoursSale, UnitBid } from "./market-assigns.ts";

/** The number of jobs that did not run although a less valuable one did. `bids` must be sorted from the highest down. */
export function passedOver(bids: readonly UnitBid[]): number {
  const lowest = bids.findLast(({ won }) => won)?.credits ?? Number.POSITIVE_INFINITY;
  return bids.filter(({ won, credits }) => !won && credits > lowest).length;
}

export function isWasted({ places, worth }: HoursRow): boolean {
  return places.length > 0 && worth === 0;
}

export function worthOfSale({ rows }: HoursSale): number {
  return rows.reduce((sum, { worth }) => sum + worth, 0);
}
