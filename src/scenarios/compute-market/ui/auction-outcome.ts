/** What the auction's picture shows and says: the last round's bids in order, and whether misreporting has paid. */

import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { TraderReading } from "../readings/economy.ts";
import type { BidResult, Bundle } from "../rules/state.ts";
import type { ComputeMarketData } from "../view/assigns.ts";

/** An agent's bid for its first or its second slot, or for a bundle. */
export interface SlotBid {
  readonly trader: TraderReading;
  readonly wanted: Bundle | "1st slot" | "2nd slot";
  readonly bid: number;
  readonly value: number;
  /** Its share of the agent's payment; null for a bid that lost. */
  readonly price: number | null;
}

/** An agent wins at most one of its bundles, so it is shown once: with that one, or else with its highest bid. */
function bundleBid(trader: TraderReading, { bundle, bundles = [], payment }: BidResult): readonly SlotBid[] {
  const wanted = bundle ?? bundles.toSorted((a, b) => b.bid - a.bid)[0];
  if (wanted === undefined) return [];
  return [
    { trader, wanted, bid: wanted.bid, value: wanted.value, price: bundle === undefined ? null : payment },
  ];
}

/** The winners first, each group from the highest bid down. */
export function sortedBids({ shown, summary }: ComputeMarketData): readonly SlotBid[] {
  const bids = summary.agents.flatMap((trader): readonly SlotBid[] => {
    const result = shown.results.find(({ agent }) => agent === trader.agent);
    if (result !== undefined && shown.rule === "combinatorial") return bundleBid(trader, result);
    const { bids = [], values = [], units: won = 0, payment: paid = 0 } = result ?? {};
    return bids.map((bid, unit) => {
      const price = unit < won ? Math.round(paid / won) : null;
      return { trader, wanted: unit === 0 ? "1st slot" : "2nd slot", bid, value: values[unit] ?? 0, price };
    });
  });
  return bids.sort((a, b) => Number(a.price === null) - Number(b.price === null) || b.bid - a.bid);
}

/** The agent that the page is about: one that misreports, or has done so, or else the first. */
export function subjectOf(traders: readonly TraderReading[]): TraderReading | undefined {
  return (
    traders.find(({ bidPercent }) => bidPercent !== 100) ??
    traders.find(({ misreportGain }) => misreportGain !== 0) ??
    traders[0]
  );
}

export function nextBid({ agent, bidPercent }: TraderReading): {
  readonly label: string;
  readonly percent: number;
} {
  return bidPercent === 100
    ? { label: `Let ${agent} bid double`, percent: 200 }
    : { label: `Let ${agent} bid truthfully`, percent: 100 };
}

export function biddingText({ bidPercent }: TraderReading): string {
  if (bidPercent === 100) return "bids its true value";
  return bidPercent === 200 ? "bids twice its value" : `bids ${bidPercent}% of its value`;
}

export function auctionOutcome({ progress, summary, shown }: ComputeMarketData): TopicOutcome {
  const subject = subjectOf(summary.agents);
  if (progress.stalledS !== null)
    return {
      tone: "bad",
      text: `No auction has settled for ${progress.stalledS} s, so nobody gets new training slots.`,
    };
  if (subject === undefined || progress.round === 0)
    return {
      tone: "pending",
      text: "The agents measure what a training slot is worth to them, and then bid for it.",
    };
  if (subject.bidPercent === 100) return truthfulOutcome(subject, summary.auctionPrice);
  const [who, credits] = [
    `${subject.agent} ${biddingText(subject)}`,
    formatCount(Math.abs(subject.misreportGain)),
  ];
  if (subject.misreportGain === 0)
    return { tone: "pending", text: `${who}. So far that has changed neither what it won nor what it paid.` };
  // The total includes auctions under earlier rules and bids, so only the round in the picture is given a cause.
  const total = `In all auctions so far, it has ${credits} credits ${subject.misreportGain > 0 ? "more" : "less"} surplus than with truthful bids.`;
  const gain = shown.results.find(({ agent }) => agent === subject.agent)?.misreportGain ?? 0;
  const effect = `, which ${gain < 0 ? "cost" : "gained"} it ${counted(Math.abs(gain), "credit")} in round ${shown.round}`;
  return {
    tone: subject.misreportGain > 0 ? "warning" : "bad",
    text: `${who}${gain === 0 ? "" : effect}. ${total}`,
  };
}

function truthfulOutcome({ agent, misreportGain }: TraderReading, price: number | null): TopicOutcome {
  const sold =
    price === null
      ? "No slot was sold in the last round"
      : `A training slot costs ${counted(price, "credit")}`;
  const earlier = `${agent}'s earlier false bids ${misreportGain < 0 ? "cost" : "gained"} it ${counted(Math.abs(misreportGain), "credit")}.`;
  const text = `Every agent bids what a slot is worth to it. ${sold}. ${misreportGain === 0 ? "Would bidding more pay?" : earlier}`;
  return { tone: "neutral", text };
}
