/** Seeded bugs of markets and exchanges. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";

const inMarket = { component: "market", scenario: "who-gets-the-gpu" } as const;
const onExchange = { component: "exchange", scenario: "open-all-hours" } as const;

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    ...inMarket,
    id: "ledger_loses_payments",
    description: "A payment leaves the account of its agent and never reaches the treasury.",
    invariant: "M1",
    checker: "market_money_conserved",
  },
  {
    ...inMarket,
    id: "ledger_books_again",
    description: "A round that is sent again is booked again.",
    invariant: "M2",
    checker: "market_booked_once",
  },
  {
    ...inMarket,
    id: "auctioneer_oversells",
    description: "The auctioneer takes one unit more for free than there is.",
    invariant: "M3",
    checker: "market_units_exist",
  },
  {
    ...inMarket,
    id: "auctioneer_charges_wanted",
    description: "Winners pay for every unit they have asked for, not only for those they get.",
    invariant: "M4",
    checker: "market_bids_are_limits",
  },
  {
    ...onExchange,
    id: "exchange_shorts_seller",
    description: "Of every trade one credit vanishes on its way to the seller.",
    invariant: "M5",
    checker: "exchange_conserved",
  },
  {
    ...onExchange,
    id: "exchange_repeats_letter",
    description: "A letter that is sent again is carried out again.",
    invariant: "M6",
    checker: "exchange_letter_once",
  },
  {
    ...onExchange,
    id: "exchange_misses_equal_price",
    description: "Who offers just the price that is asked is not served, and waits beside it.",
    invariant: "M7",
    checker: "exchange_not_crossed",
  },
  {
    ...onExchange,
    id: "exchange_jumps_queue",
    description: "A new order is put before all others of its side, whatever its price.",
    invariant: "M8",
    checker: "exchange_priority",
  },
];
