/** The economy of a running cluster, and each agent's place in it. Reading never changes a run. */

import type { Node } from "../../../engine/kernel/index.ts";
import { sum } from "../../../engine/numeric/index.ts";
import { readAgents, readTeam } from "../../../platform/cluster/index.ts";
import { type Demand, efficiency } from "../../market/index.ts";
import type { Conduct } from "../names.ts";
import { balanceOf } from "../rules/ledger.ts";
import { economyIn } from "../rules/machine.ts";
import { passesGate, penaltyOf, reputationOf } from "../rules/reputation.ts";
import { type Economy, type Offence, type Trader, traderOf } from "../rules/state.ts";

export interface TraderReading
  extends Pick<Trader, "slots" | "surplus" | "misreportGain" | "stake" | "washTrades"> {
  readonly agent: string;
  readonly bidPercent: number;
  readonly conduct: Conduct;
  /** In the last auction; null if it did not take part. */
  readonly last: {
    readonly values: Demand;
    readonly bids: Demand;
    readonly won: number;
    readonly paid: number;
  } | null;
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

export function readTraders(nodes: readonly Node[], economy: Economy): readonly TraderReading[] {
  return readAgents(nodes).map(({ agent, accuracy, tasks }) => {
    const trader = traderOf(economy, agent);
    const { slots, surplus, misreportGain, stake, washTrades, penalties } = trader;
    const result = economy.auction.results.find((one) => one.agent === agent);
    return {
      agent,
      bidPercent: economy.settings.bidPercent[agent] ?? 100,
      conduct: economy.settings.conduct[agent] ?? "honest",
      last:
        result === undefined
          ? null
          : { values: result.values, bids: result.bids, won: result.units, paid: result.payment },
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

export function pricesOf({ auction: { results, supply }, session: { trades } }: Economy): Prices {
  const units = results.map((result) => result.units);
  const mean = (total: number, count: number): number | null =>
    count === 0 ? null : Math.round(total / count);
  return {
    auctionPrice: mean(sum(results.map(({ payment }) => payment)), sum(units)),
    resalePrice: mean(sum(trades.map(({ price }) => price)), trades.length),
    efficiency:
      results.length === 0
        ? null
        : efficiency(
            results.map(({ values }) => values),
            units,
            supply,
          ),
  };
}
