/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { MARKET_EVENTS } from "../auction/events.ts";
import type { EXCHANGE_EVENTS } from "../exchange/events.ts";

export const en = {
  "market.round_settled": {
    importance: 2,
    novice: "The GPU time of this second is given out: {sold:unit|units}[, for {revenue} credits].",
    operator: "Round {round} ({rule}): {sold:unit|units} given out[, {revenue} credits paid].",
  },
  "market.round_void": {
    importance: 3,
    novice: "Nobody gets GPU time in this second, and nobody pays.",
    operator: "Round {round} is void: the ledger did not book it ({reason}).",
  },
  "market.rule_changed": {
    importance: 3,
    novice: {
      by: "rule",
      cases: {
        equal_share: "From now on everybody gets the same, for nothing.",
        first_come: "From now on whoever comes first gets all it wants, for nothing.",
        pay_as_bid: "From now on everybody pays what it has bid.",
        uniform_price: "From now on all pay the same price: the highest bid that gets nothing.",
        vcg: "From now on everybody pays what the others lose because of it.",
        english: "From now on the price rises until no more is wanted than there is.",
        dutch: "From now on the price falls, and whoever takes first, has.",
        hour_by_hour: "From now on each hour is sold by itself.",
        together: "From now on an agent gets all the hours it needs together, or none.",
      },
      otherwise: "From now on another rule holds.",
    },
    operator: "The market gives its units out by {rule} from the next round on.",
  },
  "market.agent_lies": {
    importance: 3,
    novice: {
      by: "percent",
      cases: { 0: "{agent} tells the truth again." },
      otherwise: "{agent} lies: it bids {percent} % less than its jobs are worth to it.",
    },
    operator: "{agent} bids {percent} % below the truth from now on.",
  },
  "exchange.traded": {
    novice: "{buyer} buys {units:hour|hours} of GPU time from {seller}, for {price} credits each.",
    operator: "Trade {trade}: {seller} sells {units:unit|units} to {buyer} at {price} credits.",
  },
  "exchange.resumed": {
    importance: 3,
    novice: "The exchange is back. It knows every order and every trade that was there before.",
    operator:
      "Another matching engine has taken over: {orders:order|orders} waiting, {trades:trade|trades} booked.",
  },
  "exchange.strategy_changed": {
    importance: 3,
    novice: {
      by: "strategy",
      cases: { zip: "From now on {trader} learns its prices from what others trade at." },
      otherwise: "From now on {trader} names prices at random, but none at which it would lose.",
    },
    operator: "{trader} trades by {strategy} from now on.",
  },
} satisfies MessagesFor<typeof MARKET_EVENTS & typeof EXCHANGE_EVENTS>;
