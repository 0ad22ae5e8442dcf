/** Figures as the Regions page writes them. */

import { percentText } from "#beam/base/index.ts";

export function formatAvailability(share: number | null): string {
  return percentText(share, share === 0 || share === 1 ? 0 : 1);
}

export function formatCost(cost: number): string {
  return `$${cost.toFixed(3)}`;
}
