/** Figures as the Regions page writes them. */

import { formatNumber } from "../../../web/widgets/format.ts";

export function formatAvailability(share: number | null): string {
  return formatNumber(share === null ? null : share * 100, "%");
}

/** The price table has no currency. */
export function formatCost(cost: number): string {
  return cost.toFixed(3);
}
