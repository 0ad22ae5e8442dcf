/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { MARKET_EVENTS } from "../auction/events.ts";
import type { EXCHANGE_EVENTS } from "../exchange/events.ts";

export const en = {
  "market.round_settled": {
    importance: 2,
    novice: "This second's GPU time was allocated: {sold:unit|units}[, for {revenue} credits].",
    operator: "Round {round} ({rule}): {sold:unit|units} allocated[, {revenue} credits paid].",
  },
  "market.round_void": {
    importance: 3,
    novice: "No GPU time is allocated in this round, and nobody pays.",
    operator: "Round {round} is void: the ledger did not book it ({reason}).",
  },
  "market.rule_changed": {
    importance: 3,
    novice: {
      by: "rule",
      cases: {
        equal_share: "From now on every agent gets an equal share, free of charge.",
        first_come: "From now on it is first come, first served, free of charge.",
        pay_as_bid: "From now on each winner pays its own bid.",
        uniform_price: "From now on all winners pay the same price: the highest losing bid.",
        vcg: "From now on each winner pays the loss it causes the others (VCG).",
        english: "From now on the price rises until demand meets supply (English auction).",
        dutch: "From now on the price falls until bidders accept it (Dutch auction).",
        hour_by_hour: "From now on each hour is auctioned separately.",
        together: "From now on an agent wins its whole bundle of hours or nothing.",
      },
      otherwise: "From now on a different rule applies.",
    },
    operator: "The market allocates by {rule} from the next round on.",
  },
  "market.agent_lies": {
    importance: 3,
    novice: {
      by: "percent",
      cases: { 0: "{agent} bids truthfully again." },
      otherwise: "{agent} now bids {percent}% less than its jobs are worth to it.",
    },
    operator: "{agent} now shades its bids by {percent}%.",
  },
  "exchange.traded": {
    novice: "{buyer} buys {units:hour|hours} of GPU time from {seller}, for {price} credits each.",
    operator: "Trade {trade}: {seller} sells {units:unit|units} to {buyer} at {price} credits.",
  },
  "exchange.resumed": {
    importance: 3,
    novice: "The exchange is back and has recovered all orders and trades.",
    operator: "A new matching engine took over: {orders:order|orders} resting, {trades:trade|trades} booked.",
  },
  "exchange.strategy_changed": {
    importance: 3,
    novice: {
      by: "strategy",
      cases: { zip: "{trader} now adapts its prices to recent trades." },
      otherwise: "{trader} now quotes random prices, but never at a loss.",
    },
    operator: "{trader} now uses the {strategy} strategy.",
  },
} satisfies MessagesFor<typeof MARKET_EVENTS & typeof EXCHANGE_EVENTS>;
