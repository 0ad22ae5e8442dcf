/** The economy of a running cluster, and each agent's place in it. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { readAgents, readTeam } from "#mabeam/platform/index.ts";
import { efficiency } from "../../auctions/index.ts";
import type { Conduct } from "../names.ts";
import { optimalValue, supplyOf } from "../rules/bundle-auction.ts";
import { balanceOf } from "../rules/ledger.ts";
import { economyIn } from "../rules/machine.ts";
import { passesGate, penaltyOf, reputationOf } from "../rules/reputation.ts";
import { valueWon } from "../rules/slot-auction.ts";
import { type BidResult, type Economy, type Offence, type Trader, traderOf } from "../rules/state.ts";

export interface TraderReading
  extends Pick<Trader, "slots" | "surplus" | "misreportGain" | "stake" | "washTrades"> {
  readonly agent: string;
  readonly bidPercent: number;
  readonly conduct: Conduct;
  /** In the last auction; null if it did not take part. */
  readonly last:
    | (Pick<BidResult, "values" | "bids" | "bundles" | "bundle"> & {
        readonly won: number;
        readonly paid: number;
      })
    | null;
  readonly tasks: number;
  /** R² for regression; null while the agent has no process. */
  readonly accuracy: number | null;
  readonly balance: number;
  readonly reputation: number;
  readonly penalty: number;
  readonly offences: readonly Offence[];
  readonly maySell: boolean;
}

/** As the most advanced Raft server has it; undefined while none is running. */
export function readEconomy(nodes: readonly Node[]): Economy | undefined {
  return economyIn(readTeam(nodes));
}

function lastBidOf({ values, bids, units, payment, bundles, bundle }: BidResult): TraderReading["last"] {
  return { values, bids, won: units, paid: payment, ...(bundles && { bundles }), ...(bundle && { bundle }) };
}

export function readTraders(nodes: readonly Node[], economy: Economy): readonly TraderReading[] {
  return readAgents(nodes).map(({ agent, accuracy, tasks }) => {
    const trader = traderOf(economy, agent);
    const { slots, surplus, misreportGain, stake, washTrades, penalties } = trader;
    const result = economy.auction.results.find((one) => one.agent === agent);
    return {
      agent,
      bidPercent: economy.settings.bidPercent[agent] ?? 100,
      conduct: economy.settings.conduct[agent] ?? "honest",
      last: result === undefined ? null : lastBidOf(result),
      slots,
      tasks,
      accuracy,
      surplus,
      misreportGain,
      balance: balanceOf(economy, agent),
      stake,
      reputation: reputationOf(economy, agent),
      penalty: penaltyOf(trader),
      offences: penalties.map(({ offence }) => offence),
      washTrades,
      maySell: passesGate(economy, agent),
    };
  });
}

export interface Prices {
  /** Mean credits per slot in the last round; null where none was sold. */
  readonly auctionPrice: number | null;
  readonly resalePrice: number | null;
  /** The value that the auction's allocation achieved, as a share of the best possible. */
  readonly efficiency: number | null;
}

function efficiencyOf({ rule, results, supply }: Economy["auction"]): number {
  if (rule !== "combinatorial")
    return efficiency(
      results.map(({ values }) => values),
      results.map(({ units }) => units),
      supply,
    );
  const best = optimalValue(
    results.map(({ bundles = [] }) => bundles),
    supplyOf(supply),
  );
  return best === 0 ? 1 : sum(results.map((result) => valueWon(result, result))) / best;
}

export function pricesOf({ auction, session: { trades } }: Economy): Prices {
  const { results } = auction;
  const units = results.map((result) => result.units);
  const mean = (total: number, count: number): number | null =>
    count === 0 ? null : Math.round(total / count);
  return {
    auctionPrice: mean(sum(results.map(({ payment }) => payment)), sum(units)),
    resalePrice: mean(sum(trades.map(({ price }) => price)), trades.length),
    efficiency: results.length === 0 ? null : efficiencyOf(auction),
  };
}
