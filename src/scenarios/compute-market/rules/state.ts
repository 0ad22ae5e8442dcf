/** The replicated state of the economy, and what agents submit to a round. All amounts are whole credits. */

import type { Award, Book, Demand, Order } from "../../auctions/index.ts";
import type { ByMechanism, Incentives, Requests } from "../incentives/state.ts";
import type { Conduct, Enforcement, RuleOf, Venue } from "../names.ts";

export type ByAgent<T> = { readonly [agent: string]: T };

export type Settings = { readonly [V in Venue]: RuleOf<V> } & {
  /** Training slots per round that are auctioned, and that are granted free in turn. A slot is one task. */
  readonly slots: number;
  readonly grants: number;
  /** Of its value. An agent without an entry bids truthfully. */
  readonly bidPercent: ByAgent<number>;
  readonly conduct: ByAgent<Conduct>;
  /** One without an entry does not run. */
  readonly mechanisms: ByMechanism<Enforcement>;
  /** Like the bid percentages and conducts, these steer agents. No rule that moves credits reads them. */
  readonly deviators: ByMechanism<readonly string[]>;
};

/** Compute slots and batches of data, wanted together or not at all. A slot without a batch repeats the one before. */
export type Bundle = {
  readonly slots: number;
  readonly data: number;
  readonly value: number;
  readonly bid: number;
};

/** `model` names the seller's snapshot. Losses are validation losses in millionths of a nat. */
export type Offer = { readonly model: number; readonly loss: number; readonly price: number };
export type Listing = Offer & { readonly id: number; readonly seller: string; readonly round: number };

/** The loss that was measured on a delivered model; null if the seller no longer had it. */
export type Report = { readonly contract: number; readonly loss: number | null };

/** Everything that one agent sends to one round. */
export type Submission = {
  readonly agent: string;
  /** Its true values. They are used to measure the auction, never to allocate or to price. */
  readonly values: Demand;
  readonly bids: Demand;
  /** Its alternatives in a combinatorial auction. */
  readonly bundles?: readonly Bundle[];
  /** What an audit's computation would be worth in training, and its ask unless it has `auditAsk`. */
  readonly auditCost: number;
  readonly auditAsk?: number;
  readonly loss: number;
  readonly offer: Offer | null;
  /** The id of the listing that it buys. */
  readonly buys: number | null;
  readonly reports: readonly Report[];
  readonly requests?: Requests;
  /** Stamped by the auction. */
  readonly responseMs: number;
};

/** A purchase or an audit: `tester` fetches the listed model and measures it, while `price` waits in escrow. */
export type Contract = {
  readonly id: number;
  readonly kind: "purchase" | "audit";
  readonly round: number;
  readonly listing: Listing;
  readonly tester: string;
  readonly price: number;
  /** The ask with which an audit was won. */
  readonly cost: number;
  /** A purchase of a model that is advertised as no better than the buyer's own. */
  readonly isWashTrade: boolean;
};

export type ClosedContract = Contract & {
  readonly outcome: "as_listed" | "overstated" | "not_delivered" | "timed_out";
  readonly fee: number;
};

export type Offence = "fraud" | "wash_trading";
export type Penalty = { readonly offence: Offence; readonly round: number; readonly listing: number };
export type Rating = { readonly round: number; readonly isGood: boolean };
export type History = { readonly ratings: readonly Rating[]; readonly penalties: readonly Penalty[] };

export type Trader = History & {
  /** All slots that it has acquired and not sold. The agent may train while it has done fewer tasks. */
  readonly slots: number;
  /** The newest of those slots, counted from 1, that came without data. */
  readonly echoSlots: readonly number[];
  /** Value of its slots less what it paid for them. */
  readonly surplus: number;
  /** Its surplus in the auctions, less what truthful bids would have got it against the same other bids. */
  readonly misreportGain: number;
  readonly stake: number;
  readonly washTrades: number;
};

/** `bundle` is the one that it won. */
export type PricedBid = Award & { readonly misreportGain: number; readonly bundle?: Bundle };
export type BidResult = PricedBid & Pick<Submission, "agent" | "values" | "bids" | "bundles">;

export type Trade = { readonly buy: Order; readonly sell: Order; readonly price: number };
export type Session = {
  readonly rule: RuleOf<"exchange">;
  readonly orders: readonly Order[];
  readonly trades: readonly Trade[];
};

export type Tender = {
  readonly agent: string;
  readonly ask: number;
  readonly reputation: number;
  readonly responseMs: number;
  /** The expected cost of its agent's delays and failures. */
  readonly risk: number;
};
export type Procurement = {
  readonly rule: RuleOf<"procurement">;
  readonly tenders: readonly Tender[];
  readonly winner: string;
  readonly price: number;
};

export type Bet = {
  readonly agent: string;
  readonly yes: number;
  readonly no: number;
  /** Of its log entry. */
  readonly index: number;
};
export type Outcome = "accepted" | "rejected" | "void";
/** `index` is that of the log entry that decided the proposal. */
export type Resolution = { readonly proposal: number; readonly outcome: Outcome; readonly index: number };
export type Prediction = {
  readonly proposal: number;
  readonly question: string;
  readonly bets: readonly Bet[];
  /** `payouts` has one entry for each bet. */
  readonly resolved: (Resolution & { readonly round: number; readonly payouts: readonly number[] }) | null;
};

export type Economy = {
  /** The newest settled round, and the time on the auction's node when it closed. */
  readonly round: number;
  readonly closedUs: number;
  readonly settings: Settings;
  readonly ledger: Book;
  readonly traders: ByAgent<Trader>;
  readonly auction: {
    readonly rule: RuleOf<"auction">;
    readonly supply: number;
    /** The VCG mechanism was off, so the winners paid nothing. */
    readonly isFree: boolean;
    readonly results: readonly BidResult[];
  };
  readonly slotsIssued: number;
  readonly session: Session;
  /** `price` is its estimate of a slot's price; 0 before the first trade. */
  readonly maker: { readonly inventory: number; readonly price: number };
  /** The id of the newest listing or contract. */
  readonly lastId: number;
  readonly listings: readonly Listing[];
  /** Whether sellers had to pass the reputation gate in the newest round. */
  readonly isGated: boolean;
  readonly contracts: readonly Contract[];
  /** The newest ones, oldest first. */
  readonly closed: readonly ClosedContract[];
  readonly sales: number;
  readonly procurement: Procurement | null;
  readonly predictions: readonly Prediction[];
  readonly incentives: Incentives;
};

const NEW_TRADER: Trader = {
  ratings: [],
  penalties: [],
  slots: 0,
  echoSlots: [],
  surplus: 0,
  misreportGain: 0,
  stake: 0,
  washTrades: 0,
};

export function traderOf({ traders }: Economy, agent: string): Trader {
  return traders[agent] ?? NEW_TRADER;
}

export function updateTrader(
  economy: Economy,
  agent: string,
  change: (trader: Trader) => Partial<Trader>,
): Economy {
  const trader = traderOf(economy, agent);
  return { ...economy, traders: { ...economy.traders, [agent]: { ...trader, ...change(trader) } } };
}
