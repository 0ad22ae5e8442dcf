/** What the lens says of rules and rounds. Every figure in a sentence is one of the round. */

import { formatCount, formatNumber } from "../../../web/widgets/format.ts";
import type { MarketRound, UnitBid } from "../view/market-assigns.ts";

interface RuleWords {
  readonly name: string;
  /** Who gets what and pays what. */
  readonly what: string;
}

const RULES: Readonly<Record<string, RuleWords>> = {
  equal_share: { name: "Equal share", what: "Everybody gets the same, for nothing." },
  first_come: { name: "First come, first served", what: "The first takes all it wants, for nothing." },
  pay_as_bid: { name: "Pay as bid", what: "The highest bids win, and each winner pays what it has bid." },
  uniform_price: {
    name: "Uniform price",
    what: "The highest bids win, and all pay the highest bid that did not.",
  },
  vcg: { name: "VCG", what: "The highest bids win, and each pays what the others lose because of it." },
  english: { name: "Rising price", what: "The price rises until no more is wanted than there is." },
  dutch: { name: "Falling price", what: "The price falls, and whoever takes a unit first has it." },
  hour_by_hour: {
    name: "Hour by hour",
    what: "Each hour goes to its highest bid and costs the second. Who misses one has paid for nothing.",
  },
  together: {
    name: "Together (VCG)",
    what: "All the hours an agent needs, or none: whatever is worth most. Each pays what the others lose.",
  },
};

export function ruleWords(rule: string): RuleWords {
  return RULES[rule] ?? { name: rule, what: "" };
}

/** Why a round came to nothing, as the ledger has it. */
const VOID: Readonly<Record<string, string>> = {
  no_answer: "the ledger did not answer in time",
  too_late: "the ledger heard of it too late",
  had_its_turn: "its number had been used before",
  overdrawn: "somebody would have paid more than it has",
};

/** How the round went, in one sentence. */
export function roundSentence(round: MarketRound): string {
  const { number, sold, supply, price, revenue, voidReason } = round;
  if (voidReason !== null)
    return `Round ${number} is void: ${VOID[voidReason] ?? voidReason}. Nobody gets a unit, nobody pays.`;
  const paid =
    price !== null
      ? `for ${formatNumber(price, "credits")} each`
      : revenue > 0
        ? `for ${formatNumber(revenue / sold, "credits")} on average`
        : "for nothing";
  return `Round ${number}: ${formatCount(sold)} of ${formatCount(supply)} units given out ${paid}.`;
}

export function percentText(share: number | null): string {
  return formatNumber(share === null ? null : 100 * share, "%");
}

export function shadeText(percent: number): string {
  return percent === 0 ? "the truth" : `${percent}\u00a0% less`;
}

/** What an agent can be told to say; one that is not in the list is listed too. */
export function shadesWith(percent: number): readonly number[] {
  return [...new Set([0, 10, 20, 30, 50, percent])].sort((a, b) => a - b);
}

export interface BidBand {
  readonly from: number;
  readonly to: number;
  readonly wanted: number;
  readonly won: number;
}

const BAND = 10;

/** The bids by height, highest first, for those who read them as a table. */
export function bidBands(bids: readonly UnitBid[]): readonly BidBand[] {
  const bands = new Map<number, BidBand>();
  for (const { credits, won } of bids) {
    const from = Math.floor((credits - 1) / BAND) * BAND + 1;
    const { wanted, won: before } = bands.get(from) ?? { wanted: 0, won: 0 };
    bands.set(from, { from, to: from + BAND - 1, wanted: wanted + 1, won: before + (won ? 1 : 0) });
  }
  return [...bands.values()].sort((a, b) => b.from - a.from);
}

const STRATEGIES: Readonly<Record<string, string>> = {
  zero_intelligence: "at random",
  zip: "learns from trades",
};

export function strategyText(strategy: string): string {
  return STRATEGIES[strategy] ?? strategy;
}
