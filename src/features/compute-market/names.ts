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
