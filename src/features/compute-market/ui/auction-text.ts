/** The headings of the auction's picture: what is on sale, and by which rule. */

import { pluralize } from "../../../engine/base/index.ts";
import type { RuleOf } from "../names.ts";
import type { ComputeMarketData, ShownAuction } from "../view/assigns.ts";

type Lines = readonly [name: string, rule: string];

const RULE_TEXT: Readonly<Record<RuleOf<"auction">, Lines>> = {
  vcg: ["Vickrey–Clarke–Groves (VCG) auction:", "a winner pays, per slot, the mean bid that it displaced."],
  uniform_price: ["Uniform-price auction:", "every winner pays the highest losing bid."],
  pay_as_bid: ["Pay-as-bid auction:", "each winner pays its own bid."],
  english: ["English auction:", "the price rises until demand fits the supply."],
  dutch: ["Dutch auction:", "the price falls until bidders accept it."],
  equal_share: ["Equal shares:", "slots are free, and divided evenly."],
  first_come: ["First come, first served:", "slots are free, and go to the earliest bids."],
  combinatorial: [
    "Combinatorial auction: the best total of bids wins,",
    "and each winner pays what it costs the others.",
  ],
};

export function ruleLines({ rule, isFree }: ShownAuction): Lines {
  return isFree ? ["Payments are turned off:", "the winners get their slots for nothing."] : RULE_TEXT[rule];
}

export function bundleText({ slots, data }: ShownAuction["supply"]): string {
  return `${pluralize(slots, "slot")} and ${pluralize(data, "data batch", "data batches")}`;
}

export function auctionTitle({ shown, progress }: ComputeMarketData): string {
  if (progress.round === 0) return "No auction has closed yet";
  if (shown.round !== progress.round)
    return `Auction ${shown.round} of ${progress.round}: the last that a false bid changed`;
  return shown.rule === "combinatorial"
    ? `Auction ${shown.round}: ${bundleText(shown.supply)}, in bundles`
    : `Auction ${shown.round}: ${pluralize(shown.supply.slots, "training slot")}, up to two for each agent`;
}
