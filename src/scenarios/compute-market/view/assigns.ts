/** What the economy's pages show. */

import type { Order } from "../../auctions/index.ts";
import type { IncentiveReading } from "../readings/incentives.ts";
import type { EconomySummary } from "../readings/summary.ts";
import type { Supply } from "../rules/bundle-auction.ts";
import type { ClosedContract, Economy, Listing, Tender } from "../rules/state.ts";

export type Lines = Readonly<Record<string, readonly (number | null)[]>>;

export interface Progress {
  readonly round: number;
  readonly bidders: number;
  /** Whole seconds since the last round, once that is too long ago. */
  readonly stalledS: number | null;
}

export interface OrderRow extends Order {
  readonly filledAt: number | null;
}

export interface ShownAuction extends Omit<Economy["auction"], "supply"> {
  readonly round: number;
  readonly supply: Supply;
}

export interface ComputeMarketData {
  /** The newest. While an agent misreports, the newest that a false bid changed, since in many rounds it changes nothing. */
  readonly shown: ShownAuction;
  readonly progress: Progress;
  readonly summary: EconomySummary;
  readonly moneySupply: number;
  readonly isRegression: boolean;
  readonly orders: readonly OrderRow[];
  readonly timeS: readonly number[];
  readonly accuracy: Lines;
}

export interface TenderRow extends Tender {
  readonly score: number;
  readonly paid: number | null;
}

export interface MarketplaceData {
  readonly progress: Progress;
  readonly summary: EconomySummary;
  readonly gate: number;
  readonly listings: readonly Listing[];
  /** Newest first. */
  readonly contracts: readonly ClosedContract[];
  readonly tenders: readonly TenderRow[];
  readonly timeS: readonly number[];
  readonly reputation: Lines;
}

export interface IncentivesData {
  readonly progress: Progress;
  /** Those that bid in the last round, by name. */
  readonly agents: readonly string[];
  readonly auction: Economy["settings"]["auction"];
  /** Whether a model has been sold, or is for sale. */
  readonly tradesModels: boolean;
  readonly mechanisms: readonly IncentiveReading[];
}

/** `data` is null while no consensus server runs. */
declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly "compute-market": { readonly data: ComputeMarketData | null };
    readonly marketplace: { readonly data: MarketplaceData | null };
    readonly incentives: { readonly data: IncentivesData | null };
  }
}
