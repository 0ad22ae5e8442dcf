/** Names that actions, pages and the catalog need without loading the model. */

/** The state machine on the Raft log, and the tag of the economy's messages. */
export const ECONOMY = "economy";

export const AUCTION_MANAGER = "auction_manager";
export const MARKET_DATA = "market_data";
export const PRICING_CALCULATOR = "pricing_calculator";
export const REPUTATION = "reputation";
/** Supervises the running auctions and calculations. */
export const ECONOMY_TASKS = "economy_tasks";

/** The mechanisms that a user can choose, with their titles. The first of each is the default. */
export const RULES = {
  auction: {
    vcg: "VCG",
    uniform_price: "Uniform price",
    pay_as_bid: "Pay as bid",
    english: "English",
    dutch: "Dutch",
    equal_share: "Equal shares",
    first_come: "First come",
    combinatorial: "Combinatorial",
  },
  exchange: { call_market: "Call market", order_book: "Order book" },
  procurement: { reverse: "Reverse", multi_attribute: "Multi-attribute" },
} as const;

export type Venue = keyof typeof RULES;
export type RuleOf<V extends Venue> = keyof (typeof RULES)[V];

export const CONDUCTS = {
  honest: "Honest",
  overstate: "Overstates",
  wash_trade: "Wash trades",
} as const;

export type Conduct = keyof typeof CONDUCTS;

/**
 * `incentives=on` runs all nine mechanisms, and `off` runs the same business under a naive rule. `basic` runs only `vcg` and
 * `staking`; another starts with its first deviator. Amounts are in credits, and a credit is worth 0.01% of the validation loss.
 *
 * | mechanism | the deviator | on | off |
 * |---|---|---|---|
 * | `vcg` | bids three times its value | a winner pays the bid that it displaces | winners pay nothing |
 * | `effort_revelation` | guesses instead of validating a peer's model | 15 credits a row; the owner checks half of the results, and a wrong one costs four wages | no fines |
 * | `collusion_resistance` | praises its partners' models and runs down all others | a bonus by the median of up to five scores; a score unlike the majority's costs 500 | the mean, no fines |
 * | `staking` | overstates the model that it sells | refund from escrow, slashing, reputation gate | paid on delivery |
 * | `insurance` | claims for rounds in which it was up | 1,000 for a round that the log shows it missed; a false claim costs 500; premiums rise with claims | every claim is paid |
 * | `systemic_protection` | borrows 5,000 and never repays | loans up to 2% of the balance, which covers a default plus 25%; no lending while over a third are overdue | no limit; the others share a default |
 * | `multi_objective_allocation` | asks nothing for audits, and delivers late | tenders are scored by price, delays and failures; a late round costs 1,500 | the record does not count |
 * | `dynamic_allocation` | pads its budget request | a subsidy is rebalanced by real spending; an unspent advance is paid back twice | divided by requests |
 * | `dynamic_pricing` | orders six spot slots at any price | the price moves by up to 25% a round with excess demand | 100 credits, rationed by lot |
 *
 * An agent's earnings are the credits that a mechanism moved on the ledger, plus the measured value of its slots, less the cost
 * of computation and new debt. By default `agent_02` overstates its models.
 *
 * @reference parameters Compute market: incentives
 */
export const MECHANISM_IDS = [
  "vcg",
  "effort_revelation",
  "collusion_resistance",
  "staking",
  "insurance",
  "systemic_protection",
  "multi_objective_allocation",
  "dynamic_allocation",
  "dynamic_pricing",
] as const;

export type MechanismId = (typeof MECHANISM_IDS)[number];
/** With a mechanism off, the business that it protects goes on under a naive rule. */
export type Enforcement = "on" | "off";

export const BID_PERCENT_MAX = 400;

export const BUGS = {
  dropsFee: "ledger_drops_fee",
  chargesTopBid: "auction_charges_top_bid",
  trainsUnpaid: "agent_trains_unpaid",
  picksWorstTender: "procurement_picks_worst",
  stopsAfterOneTrade: "call_market_one_trade",
  sellsShort: "market_maker_sells_short",
  keepsLosingStakes: "prediction_keeps_losing_stakes",
  skipsGate: "marketplace_skips_gate",
  forgetsPenalties: "reputation_forgets_penalties",
  paysClaimsTwice: "insurance_pays_twice",
  ignoresDataSupply: "bundles_ignore_data_supply",
  withholdsWage: "review_wage_not_paid",
  keepsReviewOpen: "review_stays_open",
  skipsExposureLimit: "credit_skips_limit",
  oversellsSpot: "spot_market_oversells",
} as const;

/** The ids of the seeded bugs that are switched on. A state machine has no context to ask, so its commands carry them. */
export type Bugs = readonly string[];
