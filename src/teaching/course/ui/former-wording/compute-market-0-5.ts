/** How the Auctions page of 0.5.0 stated the VCG rule. */

import type { FormerInput, FormerWords } from "./releases.ts";

const RULE = "Vickrey–Clarke–Groves (VCG) auction: each winner pays the losing bid that it displaced.";

export function formerWords({ assigns: { data } }: FormerInput<"compute-market">): FormerWords {
  if (data === null || data.shown.rule !== "vcg" || data.shown.isFree) return {};
  return { shows: [`Auction ${data.shown.round}. ${RULE}`] };
}
