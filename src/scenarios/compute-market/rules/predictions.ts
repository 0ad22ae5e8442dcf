/**
 * Pari-mutuel prediction markets on whether a proposal will be accepted: those who backed the outcome share the pool.
 *
 * Invariant: a bet counts only if the log has it before the entry that decided the proposal. Later ones are refunded.
 */

import { sum } from "#beam/numeric/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { apportion } from "./apportion.ts";
import { BETTING_POOLS, pay, tryPay } from "./ledger.ts";
import type { Bet, Economy, Prediction, Resolution } from "./state.ts";

const RESOLVED_KEPT = 12;

export function poolOf(bets: readonly Bet[]): number {
  return sum(bets.map(({ yes, no }) => yes + no));
}

function countedBets({ bets, resolved }: Prediction): readonly Bet[] {
  return resolved === null ? bets : bets.filter(({ index }) => index < resolved.index);
}

/** The market's probability of acceptance; null if no bet counts. */
export function forecastOf(market: Prediction): number | null {
  const bets = countedBets(market);
  return bets.length === 0 ? null : sum(bets.map(({ yes }) => yes)) / poolOf(bets);
}

/** An agent's first bet on a proposal stands. */
export function placeBet(economy: Economy, on: Pick<Prediction, "proposal" | "question">, bet: Bet): Economy {
  const known = economy.predictions.find(({ proposal }) => proposal === on.proposal);
  const market = known ?? { ...on, bets: [], resolved: null };
  if (market.resolved !== null || market.bets.some(({ agent }) => agent === bet.agent)) return economy;
  const paid = tryPay(economy, bet.agent, BETTING_POOLS, bet.yes + bet.no);
  if (paid === undefined) return economy;
  const others = economy.predictions.filter((one) => one !== known);
  return { ...paid, predictions: [...others, { ...market, bets: [...market.bets, bet] }] };
}

export function payoutsOf(
  bets: readonly Bet[],
  { outcome, index }: Resolution,
  bugs: Bugs,
): readonly number[] {
  const counted = bets.filter((bet) => outcome !== "void" && bet.index < index);
  const backing = counted.map(({ yes, no }) => (outcome === "accepted" ? yes : no));
  const pool = bugs.includes(BUGS.keepsLosingStakes) ? sum(backing) : poolOf(counted);
  const shares = sum(backing) === 0 ? [] : apportion(pool, backing);
  return bets.map((bet) => shares[counted.indexOf(bet)] ?? bet.yes + bet.no);
}

export function resolvePredictions(before: Economy, resolutions: readonly Resolution[], bugs: Bugs): Economy {
  let economy = before;
  const markets = before.predictions.map((market): Prediction => {
    const resolution = resolutions.find(({ proposal }) => proposal === market.proposal);
    if (resolution === undefined || market.resolved !== null) return market;
    const payouts = payoutsOf(market.bets, resolution, bugs);
    for (const [i, { agent }] of market.bets.entries())
      economy = pay(economy, BETTING_POOLS, agent, payouts[i] as number);
    return { ...market, resolved: { ...resolution, round: before.round, payouts } };
  });
  const dropped = markets.filter(({ resolved }) => resolved !== null).slice(0, -RESOLVED_KEPT);
  return { ...economy, predictions: markets.filter((market) => !dropped.includes(market)) };
}
