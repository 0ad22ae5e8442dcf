/** Figures as the Regions page writes them. */

import { formatNumber } from "../../../web/widgets/format.ts";

export function formatAvailability(share: number | null): string {
  return formatNumber(share === null ? null : share * 100, "%");
}

export function formatCost(cost: number): string {
  return `$${cost.toFixed(3)}`;
}
