/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { BUGS } from "./names.ts";

const ROWS: readonly (readonly [
  id: string,
  component: string,
  description: string,
  invariant: string,
  checker: string,
  setup?: Pick<SeededBug, "parameters" | "plan" | "seed">,
])[] = [
  [
    BUGS.dropsFee,
    "ledger",
    "A fee is debited, but credited to no account.",
    "Conservation of money",
    "ledger_conserves_money",
  ],
  [
    BUGS.chargesTopBid,
    "slot auction",
    "Every slot is charged at the round's highest bid.",
    "Individual rationality",
    "slot_auction_sound",
  ],
  [
    BUGS.trainsUnpaid,
    "agent",
    "An agent trains whether or not it has a slot.",
    "Paid training",
    "training_paid_for",
  ],
  [
    BUGS.stopsAfterOneTrade,
    "call market",
    "Only the best bid and the best ask are matched.",
    "Market clearing",
    "resale_market_clears",
    { seed: 4 },
  ],
  [
    BUGS.sellsShort,
    "market maker",
    "The market maker offers slots that it does not hold.",
    "Inventory limits",
    "market_maker_covered",
    { seed: 2 },
  ],
  [
    BUGS.keepsLosingStakes,
    "prediction market",
    "The losing stakes are not paid out to the winners.",
    "Payouts sum to the pool",
    "payouts_sum_to_pool",
  ],
  [
    BUGS.picksWorstTender,
    "procurement",
    "The reverse auction picks the highest ask, as a forward auction would.",
    "Best tender wins",
    "best_tender_wins",
    { seed: 2 },
  ],
  [
    BUGS.skipsGate,
    "marketplace",
    "A seller below the reputation gate stays listed.",
    "Reputation gate",
    "listings_eligible",
  ],
  [
    BUGS.forgetsPenalties,
    "reputation",
    "Penalties are dropped when the next round updates the scores.",
    "Lasting penalties",
    "penalties_last",
  ],
  [
    BUGS.paysClaimsTwice,
    "insurance",
    "The insurer pays a repeated claim again.",
    "Solvency",
    "incentive_properties_hold",
    { plan: ["at 2 s: suspend n1:agent_01 for 1500 ms"], seed: 2 },
  ],
  [
    BUGS.ignoresDataSupply,
    "combinatorial auction",
    "Winner determination counts slots, but not batches of data.",
    "Feasible allocation",
    "bundles_feasible",
    { parameters: { auction: "combinatorial" } },
  ],
  [
    BUGS.withholdsWage,
    "peer review",
    "A reviewer's wage is recorded as earned, but never transferred.",
    "Earnings are real",
    "earnings_match_ledger",
  ],
  [
    BUGS.keepsReviewOpen,
    "peer review",
    "A settled review stays open, and is paid again.",
    "Exactly-once settlement",
    "reviews_settled_once",
  ],
  [
    BUGS.skipsExposureLimit,
    "credit fund",
    "A loan is granted in full, whatever the exposure limit.",
    "Exposure limit",
    "loans_within_limit",
    { plan: ["at 1 s: make agent_03 deviate from systemic protection"] },
  ],
  [
    BUGS.oversellsSpot,
    "spot market",
    "Every order at the posted price is served, whatever the supply.",
    "Feasible allocation",
    "spot_sales_sound",
    { parameters: { incentives: "off" } },
  ],
];

export const SEEDED_BUGS: readonly SeededBug[] = ROWS.map(
  ([id, component, description, invariant, checker, setup]) => {
    return { id, component, description, invariant, checker, scenario: "compute-market", ...setup };
  },
);
