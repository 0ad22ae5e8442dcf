/** How the Auctions page of 0.5.0 stated the VCG rule, and what its panel said of false bids. */

import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Traders = NonNullable<FormerInput<"compute-market">["assigns"]["data"]>["summary"]["agents"];

const RULE = "Vickrey–Clarke–Groves (VCG) auction: each winner pays the losing bid that it displaced.";

export function formerWords({ assigns: { data } }: FormerInput<"compute-market">): FormerWords {
  if (data === null) return {};
  const { rule, isFree, round } = data.shown;
  const rules = rule === "vcg" && !isFree ? [`Auction ${round}. ${RULE}`] : [];
  return { shows: [...rules, ...verdictOf(data.summary.agents)] };
}

function verdictOf(traders: Traders): readonly string[] {
  const subject =
    traders.find(({ bidPercent }) => bidPercent !== 100) ??
    traders.find(({ misreportGain }) => misreportGain !== 0);
  if (subject === undefined) return [];
  const gain = subject.misreportGain;
  if (gain === 0) return ["No difference so far"];
  return [`False bids ${gain < 0 ? "cost" : "gained"} it ${counted(Math.abs(gain), "credit")}`];
}
