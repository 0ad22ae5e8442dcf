/**
 * Reputation, from 0 to 1: a mean of ratings whose weights decay with age, less all penalties.
 *
 * Invariant: penalties are part of the history and do not decay, so neither time nor good ratings erase one.
 */

import { power, sum } from "#beam/numeric/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { type ByAgent, type Economy, type History, type Offence, traderOf, updateTrader } from "./state.ts";

/** Below it, an agent may neither sell nor audit. */
export const REPUTATION_MIN = 0.25;
export const NEUTRAL = 0.5;

const DECAY_PER_ROUND = 0.95;
/** A newcomer counts as having this many neutral ratings, and an idle agent returns to neutral. */
const PRIOR_WEIGHT = 2;
const RATINGS_KEPT = 100;
const PENALTIES: Readonly<Record<Offence, number>> = { fraud: 0.3, wash_trading: 0.2 };

export function penaltyOf({ penalties }: History): number {
  return sum(penalties.map(({ offence }) => PENALTIES[offence]));
}

export function scoreOf(history: History, round: number): number {
  let [good, all] = [NEUTRAL * PRIOR_WEIGHT, PRIOR_WEIGHT];
  for (const rating of history.ratings) {
    const weight = power(DECAY_PER_ROUND, round - rating.round);
    all += weight;
    if (rating.isGood) good += weight;
  }
  return Math.max(0, good / all - penaltyOf(history));
}

export function reputationOf(economy: Economy, agent: string): number {
  return scoreOf(traderOf(economy, agent), economy.round);
}

export function allReputations(economy: Economy): ByAgent<number> {
  return Object.fromEntries(Object.keys(economy.traders).map((name) => [name, reputationOf(economy, name)]));
}

export function passesGate(economy: Economy, agent: string): boolean {
  return reputationOf(economy, agent) >= REPUTATION_MIN;
}

export function rate(economy: Economy, agent: string, isGood: boolean): Economy {
  const rating = { round: economy.round, isGood };
  return updateTrader(economy, agent, ({ ratings }) => ({
    ratings: [...ratings, rating].slice(-RATINGS_KEPT),
  }));
}

export function penalise(economy: Economy, agent: string, offence: Offence, listing: number): Economy {
  const penalty = { offence, round: economy.round, listing };
  return updateTrader(economy, agent, ({ penalties }) => ({ penalties: [...penalties, penalty] }));
}

/** Does nothing without the seeded bug. */
export function forgetPenalties(economy: Economy, bugs: Bugs): Economy {
  if (!bugs.includes(BUGS.forgetsPenalties)) return economy;
  const forget = (next: Economy, agent: string) => updateTrader(next, agent, () => ({ penalties: [] }));
  return Object.keys(economy.traders).reduce(forget, economy);
}
