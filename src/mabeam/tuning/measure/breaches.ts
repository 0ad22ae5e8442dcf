/**
 * Finds breaches: the periods in which a constraint was violated with statistical significance. The test is a CUSUM: it adds up the
 * excess over the limit since that sum was last zero, and weighs it as a likelihood ratio. Ending a breach needs evidence too, so
 * the verdict on a value near the limit does not flicker.
 */

import { ln, sumBy } from "#beam/numeric/index.ts";
import type { Goal } from "../model/index.ts";
import { isLogarithmic } from "./samples.ts";
import { rankOf, type Tally } from "./tallies.ts";

/** One measurement round of half a second, with the tally of each node. */
export interface TalliedRound {
  readonly tallies: readonly Tally[];
  /** Whether the tuned variables have other values than in the round before. */
  readonly hasNewValues: boolean;
}

/** A breach as indices of rounds: the first with an excess, the one that made it significant, and the last with an excess so far. */
export interface BreachRounds {
  readonly first: number;
  readonly proved: number;
  readonly last: number;
  readonly isOver: boolean;
}

/** The log-likelihood ratio that is needed to begin or end a breach. It equals about 3.7 standard deviations. */
const EVIDENCE_MIN = 7;
/** The least number of rounds from which a variance is estimated. */
const ROUNDS_MIN = 6;
/**
 * A value that is only just within the limit never gives significant evidence. So a breach also ends once the value has stayed
 * within the limit for this many rounds, and for as many events as it took to prove the breach. If the variables have not changed,
 * a recovery is more likely to be noise, and needs `SAME_VALUES_FACTOR` times as many events.
 */
const KEPT_ROUNDS = 20;
const SAME_VALUES_FACTOR = 4;
/** The relative tolerance for floating-point error, within which a sum counts as exactly at the limit. */
const ROUNDING = 1e-9;

/** The rounds since the sum of their excess last changed its sign. */
interface Streak {
  readonly from: number;
  readonly rounds: number;
  readonly amount: number;
  readonly weight: number;
  readonly excess: number;
  readonly squares: number;
}

const NO_STREAK: Streak = { from: 0, rounds: 0, amount: 0, weight: 0, excess: 0, squares: 0 };

/** The limit on `amount / weight`, and the sign of an excess. A limit on a quantile is one on the share of events beyond it. */
function boundOf(goal: Goal, limit: number): { readonly bound: number; readonly sign: number } {
  if (!isLogarithmic(goal)) return { bound: limit, sign: goal.isMaximized ? -1 : 1 };
  return { bound: goal.isMaximized ? rankOf(goal) : 1 - rankOf(goal), sign: 1 };
}

/** The log-likelihood ratio of a streak against a true value exactly at the bound: a binomial test for a share of events, else a t-test. */
function evidenceOf(goal: Goal, bound: number, { rounds, amount, weight, excess, squares }: Streak): number {
  if (excess === 0) return 0;
  const isShare =
    (goal.statistic === "ratio" || isLogarithmic(goal)) &&
    bound >= 0 &&
    bound <= 1 &&
    Number.isInteger(amount) &&
    amount <= weight;
  const term = (seen: number, share: number): number =>
    seen === 0 ? 0 : share === 0 ? Infinity : seen * ln(seen / (share * weight));
  if (isShare) return term(amount, bound) + term(weight - amount, 1 - bound);
  if (rounds < ROUNDS_MIN) return 0;
  const unexplained = 1 - (excess * excess) / (rounds * squares);
  return unexplained <= 0 ? Infinity : ((1 - rounds) / 2) * ln(unexplained);
}

/** The goal's breaches, oldest first. A goal without a limit has none. */
export function findBreaches(goal: Goal, rounds: readonly TalliedRound[]): readonly BreachRounds[] {
  if (goal.limit === null) return [];
  const { bound, sign } = boundOf(goal, goal.limit);
  const ended: BreachRounds[] = [];
  let open: BreachRounds | undefined;
  let streak = NO_STREAK;
  /** The events that it took to prove the open breach, and whether the values have changed since. */
  let [provedWeight, hasChanged] = [0, false];
  rounds.forEach(({ tallies, hasNewValues }, at) => {
    hasChanged ||= hasNewValues;
    const [amount, weight] = [sumBy(tallies, (one) => one.amount), sumBy(tallies, (one) => one.weight)];
    if (weight === 0) return;
    const gap = amount - bound * weight;
    const excess = Math.abs(gap) <= ROUNDING * Math.abs(amount) ? 0 : sign * gap;
    streak = {
      from: streak.rounds === 0 ? at : streak.from,
      rounds: streak.rounds + 1,
      amount: streak.amount + amount,
      weight: streak.weight + weight,
      excess: streak.excess + excess,
      squares: streak.squares + excess * excess,
    };
    const isBeyond = streak.excess > 0;
    if (open === undefined) {
      if (isBeyond && evidenceOf(goal, bound, streak) < EVIDENCE_MIN) return;
      if (isBeyond) open = { first: streak.from, proved: at, last: at, isOver: false };
      [provedWeight, hasChanged, streak] = [streak.weight, false, NO_STREAK];
    } else if (isBeyond) [open, streak] = [{ ...open, last: at }, NO_STREAK];
    else {
      const neededWeight = provedWeight * (hasChanged ? 1 : SAME_VALUES_FACTOR);
      const hasLasted = streak.rounds >= KEPT_ROUNDS && streak.weight >= neededWeight;
      if (!hasLasted && evidenceOf(goal, bound, streak) < EVIDENCE_MIN) return;
      ended.push({ ...open, isOver: true });
      [open, streak] = [undefined, NO_STREAK];
    }
  });
  return open === undefined ? ended : [...ended, open];
}
