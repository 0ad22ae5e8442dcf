/** The market page's text about rules and rounds. Every number in a sentence comes from the round's data. */

import { formatCount, formatNumber } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { MarketRound } from "../view/market-assigns.ts";

interface RuleWords {
  readonly name: string;
  /** Describes the rule's allocation and payments. */
  readonly what: string;
}

const RULES: Readonly<Record<string, RuleWords>> = {
  equal_share: { name: "Equal share", what: "Every agent gets the same amount, free of charge." },
  first_come: {
    name: "First come, first served",
    what: "Agents take all they want in arrival order, for free.",
  },
  pay_as_bid: { name: "Pay as bid", what: "The highest bids win, and each winner pays its own bid." },
  uniform_price: {
    name: "Uniform price",
    what: "The highest bids win, and all pay the highest losing bid.",
  },
  vcg: { name: "VCG", what: "The highest bids win, and pay the bids that they displace." },
  english: { name: "English auction", what: "The price rises until demand meets supply." },
  dutch: {
    name: "Dutch auction",
    what: "The price falls, and the first to accept it gets a unit.",
  },
  hour_by_hour: {
    name: "Separate auctions",
    what: "Each hour is sold in its own second-price auction. A bidder that misses one hour still pays for the others.",
  },
  together: {
    name: "Combinatorial (VCG)",
    what: "Bidders win whole bundles, chosen to maximise total value. Each pays the loss it causes the others.",
  },
};

export function ruleWords(rule: string): RuleWords {
  return RULES[rule] ?? { name: rule, what: "" };
}

/** Explanations of the reasons for which a round can be void. */
const VOID: Readonly<Record<string, string>> = {
  no_answer: "the ledger did not answer in time",
  too_late: "it reached the ledger too late",
  had_its_turn: "its round number was already used",
  overdrawn: "an account would have been overdrawn",
};

/** How the round went, in one sentence. */
export function roundSentence(round: MarketRound): string {
  const { number, sold, supply, price, revenue, voidReason } = round;
  if (voidReason !== null)
    return `Round ${number} is void: ${VOID[voidReason] ?? voidReason}. Nothing is allocated or paid.`;
  const paid =
    price !== null
      ? `for ${formatNumber(price, "credits")} each`
      : revenue > 0
        ? `for ${formatNumber(revenue / sold, "credits")} on average`
        : "free of charge";
  return `Round ${number}: ${formatCount(sold)} of ${counted(supply, "unit")} allocated ${paid}.`;
}

export function shadeText(percent: number): string {
  return percent === 0 ? "truthful" : `shade by ${percent}%`;
}

/** The shading percentages on offer, including the agent's current one. */
export function shadesWith(percent: number): readonly number[] {
  return [...new Set([0, 10, 20, 30, 50, percent])].sort((a, b) => a - b);
}

const STRATEGIES: Readonly<Record<string, string>> = {
  zero_intelligence: "zero intelligence",
  zip: "ZIP (adaptive)",
};

export function strategyText(strategy: string): string {
  return STRATEGIES[strategy] ?? strategy;
}
