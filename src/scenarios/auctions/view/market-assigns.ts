/** Assigns of the market page. Conventions: worker/assigns/views.ts. */

import type { MetricSeries } from "#worker/assigns/platform.ts";
import type { Shader } from "../auction/index.ts";

/** An auction's rule, bids, allocation and efficiency, or else the state of an exchange. */
export interface MarketAssigns {
  /** The rule for the next round; null in a run without a market, and while its auctioneer is down. */
  readonly rule: string | null;
  readonly rules: readonly string[];
  /** The auctioneer as an action target: `n1:auctioneer`. */
  readonly target: string;
  readonly order: readonly string[];
  readonly agents: Readonly<Record<string, MarketAgentRow>>;
  /** The latest finished round; null before there is one. */
  readonly round: MarketRound | null;
  /** Null whenever `round` is. */
  readonly total: RoundTotal | null;
  /** Prices as they are, or were, called; empty under rules with sealed bids. */
  readonly path: MarketPath;
  /** Shared time axis of all series, in virtual seconds. */
  readonly timeS: readonly number[];
  readonly series: Readonly<Record<string, MetricSeries>>;
  /** Null in a run without one. */
  readonly exchange: ExchangeAssigns | null;
}

export interface MarketAgentRow {
  readonly name: string;
  /** Null while it is down. */
  readonly pid: string | null;
  /** The agent as an action target: `n2:agent_1`. */
  readonly target: string;
  /** The percentage by which it shades its bids. */
  readonly shadePercent: number;
  /** Credits on its account; null while the ledger is down. */
  readonly balance: number | null;
  /** Units wanted in the latest round. This and the next two fields are null if it did not bid. */
  readonly wanted: number | null;
  readonly units: number | null;
  readonly payment: number | null;
  /** Since the start: value of the jobs it ran less what it paid. */
  readonly surplus: number | null;
}

export interface MarketRound {
  readonly number: number;
  readonly rule: string;
  readonly supply: number;
  readonly sold: number;
  readonly revenue: number;
  /** The uniform price per unit; null if the rule has none. */
  readonly price: number | null;
  /** Why the round is void; null if it was posted to the ledger. */
  readonly voidReason: string | null;
  /** Value made as a share of the best possible; null when that is not known. */
  readonly efficiency: number | null;
  readonly jainIndex: number | null;
  /** Every unit that somebody wanted, the highest bid first. */
  readonly bids: readonly UnitBid[];
  readonly shading: Shading | null;
  /** In a package auction, hour by hour and then in bundles; otherwise null. */
  readonly sales: readonly HoursSale[] | null;
}

/** Sums over the newest rounds that had the same rule and the same shading. Amounts are in credits, and 0 where they do not apply. */
export interface RoundTotal extends Pick<Shading, "surplus" | "truthfulSurplus"> {
  readonly rounds: number;
  /** The first agent that shaded its bids. The surpluses are its own. */
  readonly shader: Shader | null;
  /** The value of the jobs that ran, and the most that any allocation would have made. */
  readonly worth: number;
  readonly optimum: number;
  readonly passedOver: number;
  /** In a package auction, the value of the jobs that run under each rule. */
  readonly hourByHour: number;
  readonly bundled: number;
  /** How often an agent that buys hour by hour wins too few hours for its job. */
  readonly wasted: number;
}

/** What an agent that bid below its values got of the round, and what truthful bids against the same rivals would have. */
export interface Shading {
  readonly agent: string;
  readonly surplus: number;
  readonly truthfulSurplus: number;
}

export interface HoursSale {
  readonly rule: string;
  readonly rows: readonly HoursRow[];
}

export interface HoursRow {
  readonly agent: string;
  /** The indexes of the hours in which its job runs, or else of its first choice, from 0. */
  readonly needed: readonly number[];
  /** Those that it won. */
  readonly places: readonly number[];
  /** The value of its job if that can run, and otherwise 0. */
  readonly worth: number;
  readonly payment: number;
}

/** `agent` is an index into `order`. */
export interface UnitBid {
  readonly agent: number;
  readonly credits: number;
  /** The true value of the job. */
  readonly value: number;
  readonly won: boolean;
}

export interface MarketPath {
  readonly timeS: readonly number[];
  readonly prices: readonly number[];
  /** Units wanted at each price. */
  readonly wanted: readonly number[];
}

/** An exchange: its order book, its trades, and the equilibrium price, which its traders do not know. */
export interface ExchangeAssigns {
  /** The matching engine as an action target: `n1:matching_engine`. */
  readonly target: string;
  /** Null while it is down. */
  readonly pid: string | null;
  /** The best price first. */
  readonly bids: readonly PriceLevel[];
  readonly asks: readonly PriceLevel[];
  /** The window of the lists below. */
  readonly fromUs: number;
  readonly toUs: number;
  /** The oldest first. */
  readonly trades: readonly TradeRow[];
  readonly equilibria: readonly { readonly fromUs: number; readonly toUs: number; readonly price: number }[];
  /** When the jobs or the traders' strategies changed. */
  readonly changesUs: readonly { readonly atUs: number; readonly text: string }[];
  /** The price per unit at which demand equals supply. */
  readonly competitivePrice: number | null;
  /** The gains from trade since the jobs changed, as a fraction of the maximum possible. */
  readonly gainShare: number | null;
  /** The mean distance of the running period's newest trades from its equilibrium price; null before its first trade. */
  readonly gap: number | null;
  /** The period before the running one, at its end. Null in the first period, and if a strategy has changed since. */
  readonly finished: { readonly endUs: number; readonly gainShare: number; readonly gap: number } | null;
  readonly order: readonly string[];
  readonly traders: Readonly<Record<string, TraderRow>>;
  readonly strategies: readonly string[];
}

export interface PriceLevel {
  readonly price: number;
  readonly units: number;
}

export interface TradeRow {
  readonly id: number;
  readonly atUs: number;
  readonly price: number;
  /** Of its period; null if that has not been sampled. */
  readonly equilibrium: number | null;
}

export interface TraderRow {
  readonly name: string;
  /** Null while it is down. */
  readonly pid: string | null;
  readonly target: string;
  readonly strategy: string | null;
  readonly units: number;
  readonly credits: number;
  /** The trader's gain from trading since the start, in credits. */
  readonly gained: number | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly market: MarketAssigns;
  }
}
