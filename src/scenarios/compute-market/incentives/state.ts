/** The replicated state of the incentive mechanisms, and what an agent submits to them. */

import type { Demand } from "../../auctions/index.ts";
import type { Enforcement, MechanismId } from "../names.ts";
import type { ByAgent } from "../rules/state.ts";

export type ByMechanism<T> = { readonly [M in MechanismId]?: T };

export type Earnings = {
  /** Received less paid, on the ledger. */
  readonly credits: number;
  /** What its slots were worth to it, less the cost of its computation and the debt that it took on. */
  readonly value: number;
  /** Those in which it took part. */
  readonly rounds: number;
};

export type Tally = {
  readonly agents: ByAgent<Earnings>;
  readonly rounds: number;
  readonly lastRound: number;
  /** Rounds at whose end the deviators had earned more than the honest agents. */
  readonly roundsAhead: number;
};

/** `panel` measures the snapshot `model` of `owner`, who is its first member. `teamLoss` is the agents' median loss. */
export type Review = {
  readonly id: number;
  readonly round: number;
  readonly owner: string;
  readonly model: number;
  readonly teamLoss: number;
  readonly panel: readonly string[];
};

/** `measuredRows` is the true effort. Like true values, it is used to measure earnings and never to pay. */
export type ShardReport = {
  readonly claimedRows: number;
  readonly measuredRows: number;
  readonly loss: number;
};

export type ReviewReport = {
  readonly review: number;
  /** On the rows that all agents share; null if the model was not to be had. */
  readonly loss: number | null;
  /** On rows that only this reviewer was given; null for the owner. */
  readonly shard: ShardReport | null;
  /** The owner's own measurements of some reviewers' shards. */
  readonly spotChecks: ByAgent<number>;
};

/** An agent's part of a submission that goes to the mechanisms. */
export type Requests = {
  /** The model that it offers for review. */
  readonly snapshot: number;
  readonly reviews: readonly ReviewReport[];
  /** The rounds for which it claims an insurance payout. */
  readonly claims: readonly number[];
  readonly borrows: number;
  readonly repays: boolean;
  /** What it says that it will spend on slots in the next round. */
  readonly budget: number;
  /** The most that it pays for its first, second, … slot of this round. */
  readonly spotLimits: Demand;
};

export type Policy = {
  readonly coveredUntil: number;
  /** Covered rounds without a submission, for which nothing has been paid yet. */
  readonly unpaid: readonly number[];
  /** Counts of all such rounds, and of the claims that were paid as verified. */
  readonly outages: number;
  readonly payouts: number;
};

/** `collateral` is the borrower's balance when the exposure limit was applied; null if there was no limit. */
export type Loan = { readonly amount: number; readonly round: number; readonly collateral: number | null };

export type SpotSale = { readonly agent: string; readonly limit: number; readonly price: number };

/** `lateRounds` is null for an audit that was never delivered. */
export type AuditRecord = { readonly round: number; readonly lateRounds: number | null };

export type Fine = { readonly agent: string; readonly mechanism: MechanismId; readonly credits: number };

export type Incentives = {
  /** Since the mechanism's deviators last changed. */
  readonly tallies: ByMechanism<{ readonly [E in Enforcement]?: Tally }>;
  /** What each fund would hold without the credits in its tallies. */
  readonly capital: ByMechanism<number>;
  readonly reviews: readonly Review[];
  readonly policies: ByAgent<Policy>;
  readonly loans: ByAgent<Loan>;
  readonly advances: ByAgent<number>;
  readonly audits: ByAgent<readonly AuditRecord[]>;
  readonly spotPrice: number;
  /** The rest is of the newest round. */
  readonly spotSupply: number;
  readonly spotSales: readonly SpotSale[];
  readonly settledReviews: readonly number[];
  readonly fines: readonly Fine[];
};

export const NO_INCENTIVES: Incentives = {
  tallies: {},
  capital: {},
  reviews: [],
  policies: {},
  loans: {},
  advances: {},
  audits: {},
  spotPrice: 1_000,
  spotSupply: 0,
  spotSales: [],
  settledReviews: [],
  fines: [],
};
