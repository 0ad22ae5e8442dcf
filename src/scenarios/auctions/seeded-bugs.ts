/** Seeded bugs of markets and exchanges. */

import type { SeededBug } from "#analysis/seeded-bug.ts";

const inMarket = { component: "market", scenario: "who-gets-the-gpu" } as const;
const onExchange = { component: "exchange", scenario: "open-all-hours" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...inMarket,
    id: "ledger_loses_payments",
    description: "A payment is debited from the agent but never credited to the treasury.",
    invariant: "M1",
    checker: "market_money_conserved",
  },
  {
    ...inMarket,
    id: "ledger_books_again",
    description: "A resent round is booked twice.",
    invariant: "M2",
    checker: "market_booked_once",
    seed: 12,
  },
  {
    ...inMarket,
    id: "auctioneer_oversells",
    description: "The auctioneer allocates one unit more than the supply.",
    invariant: "M3",
    checker: "market_units_exist",
  },
  {
    ...inMarket,
    id: "auctioneer_charges_wanted",
    description: "Winners pay for every unit they bid on, not only those they win.",
    invariant: "M4",
    checker: "market_bids_are_limits",
  },
  {
    ...onExchange,
    id: "exchange_shorts_seller",
    description: "Each trade loses one credit on its way to the seller.",
    invariant: "M5",
    checker: "exchange_conserved",
  },
  {
    ...onExchange,
    id: "exchange_repeats_letter",
    description: "A resent request is executed twice.",
    invariant: "M6",
    checker: "exchange_letter_once",
    seed: 7,
  },
  {
    ...onExchange,
    id: "exchange_misses_equal_price",
    description: "A bid exactly at the ask price is not matched and rests in the book.",
    invariant: "M7",
    checker: "exchange_not_crossed",
  },
  {
    ...onExchange,
    id: "exchange_jumps_queue",
    description: "A new order jumps to the front of its side of the book, regardless of price.",
    invariant: "M8",
    checker: "exchange_priority",
  },
];
