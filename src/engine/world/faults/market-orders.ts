/** Orders to markets: by which rule one sells, how honest a bidder is, and how a trader finds its prices. */

import { PACKAGE_RULES, RULES } from "../../../features/market/auction/index.ts";
import { STRATEGIES } from "../../../features/market/exchange/index.ts";
import { type ActionSpec, choiceField, numberField } from "./action-spec.ts";

export const MARKET_ORDERS: readonly ActionSpec[] = [
  {
    kind: "set_rule",
    family: "load",
    role: "order",
    target: "process",
    title: "Another rule",
    what: "From the next round on the auctioneer gives its units out by this rule.",
    fields: [choiceField("rule", "Rule", [...RULES, ...PACKAGE_RULES])],
    phrases: [{ words: "let {target} sell by {rule}" }],
  },
  {
    kind: "shade_bids",
    family: "load",
    role: "order",
    target: "process",
    title: "Lie",
    what: "An agent says from now on that its jobs are worth so much less than they are; 0: the truth.",
    fields: [numberField("percent", "Less by", [0, 20, 99], { unit: "%", whole: true })],
    phrases: [{ words: "let {target} bid {percent} % below the truth" }],
  },
  {
    kind: "set_strategy",
    family: "load",
    role: "order",
    target: "process",
    title: "Another strategy",
    what: "From now on a trader names prices at random, or learns them from what others trade at.",
    fields: [choiceField("strategy", "Strategy", STRATEGIES)],
    phrases: [{ words: "let {target} trade by {strategy}" }],
  },
];
