/** Assigns of the market lens. Conventions: host/assigns/views.ts. */

import type { MetricSeries } from "../../../host/assigns/platform.ts";

/** Market: what is sold in rounds, or else traded on an exchange. By which rule units are given out, what was bid for them, who got how many, and how good that was. */
export interface MarketAssigns {
  /** Of the next round; null in a run without a market, and while its auctioneer is down. */
  readonly rule: string | null;
  readonly rules: readonly string[];
  /** What interventions call the auctioneer: `n1:auctioneer`. */
  readonly target: string;
  readonly order: readonly string[];
  readonly agents: Readonly<Record<string, MarketAgentRow>>;
  /** The newest one that is over; null before there is one. */
  readonly round: MarketRound | null;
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
  readonly node: string;
  /** Null while it is down. */
  readonly pid: string | null;
  /** What interventions call it: `n2:agent_1`. */
  readonly target: string;
  /** Per cent by which it says less than the truth. */
  readonly shadePercent: number;
  /** Credits on its account; null while the ledger is down. */
  readonly balance: number | null;
  /** Of the newest round; null when it did not bid in it. */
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
  /** What every unit costs; null where there is no such price. */
  readonly price: number | null;
  /** Why it came to nothing; null when it was booked. */
  readonly voidReason: string | null;
  /** Value made as a share of the best possible; null when that is not known. */
  readonly efficiency: number | null;
  readonly jainIndex: number | null;
  /** Every unit that somebody wanted, the highest bid first. */
  readonly bids: readonly UnitBid[];
  /** Where hours are sold that differ: who got which; null where units are alike. */
  readonly hours: readonly HoursRow[] | null;
}

export interface HoursRow {
  readonly agent: string;
  /** From 0. */
  readonly places: readonly number[];
  /** Whether its training can run in them: otherwise it has paid for nothing. */
  readonly isWhole: boolean;
}

/** `agent` is a place in `order`. */
export interface UnitBid {
  readonly agent: number;
  readonly credits: number;
  readonly won: boolean;
}

export interface MarketPath {
  readonly timeS: readonly number[];
  readonly prices: readonly number[];
  /** Units wanted at each price. */
  readonly wanted: readonly number[];
}

/** An exchange: what waits on both sides, what was traded, and what nobody on it knows: the price it should find. */
export interface ExchangeAssigns {
  /** What interventions call the matching engine: `n1:matching_engine`. */
  readonly target: string;
  /** Null while it is down. */
  readonly pid: string | null;
  /** The best price first. */
  readonly bids: readonly PriceLevel[];
  readonly asks: readonly PriceLevel[];
  /** The newest first. */
  readonly trades: readonly TradeRow[];
  /** Since the start. */
  readonly orderCount: number;
  readonly tradeCount: number;
  /** Letters that traders have sent and the engine has not answered. */
  readonly unanswered: number;
  /** Credits for a unit at which as much is wanted as there is. */
  readonly competitivePrice: number | null;
  /** Gains made by trade since the jobs changed, as a share of all there were. */
  readonly gainShare: number | null;
  /** Until the jobs change again. */
  readonly newJobsInS: number;
  readonly order: readonly string[];
  readonly traders: Readonly<Record<string, TraderRow>>;
  readonly strategies: readonly string[];
}

export interface PriceLevel {
  readonly price: number;
  readonly units: number;
}

export interface TradeRow extends PriceLevel {
  readonly id: number;
  readonly atUs: number;
  readonly buyer: string;
  readonly seller: string;
}

export interface TraderRow {
  readonly name: string;
  /** Null while it is down. */
  readonly pid: string | null;
  readonly target: string;
  readonly strategy: string | null;
  readonly units: number;
  readonly credits: number;
  /** Credits it is better off for having traded, since the start. */
  readonly gained: number | null;
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly market: MarketAssigns;
  }
}
