/** The run of the lesson on truthful bidding, shared by its text and its measure. */

import type { Parameters } from "../../../engine/world/scenario.ts";

export const SCENARIO = "compute-market";
export const UNTIL_US = 12_000_000;
export const OVERBID_PERCENT = 200;
export const SHADE_PERCENT = 60;

/** Without resale, model sharing and search, the auction alone decides how well an agent learns. */
export function biddingAt(bidPercent: number, slotValue = "orders"): Parameters {
  return { bidPercent, slotValue, grants: 0, sharing: "off", trialEveryTasks: 0, learningRate: 0.05 };
}
