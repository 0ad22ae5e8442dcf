/** Finds the rounds of a trial that show a candidate's lasting effect: without its warm-up, and without requests that began earlier. */

import { median, sumBy, varianceOf } from "#beam/numeric/index.ts";
import type { Goal, Outcomes, Reading, Round, Tail } from "../model/index.ts";
import { logGain, readingsIn, sampleIn } from "./effects.ts";
import { byNode, hasMoreBad } from "./outcomes.ts";
import { isLogarithmic } from "./samples.ts";

/** A larger value is more likely a penalty than a duration, and must not hold a trial up. */
const DURATION_MAX_US = 6_000_000;
/** Slow requests that have vanished are given this multiple of their old duration to turn up. */
const UNFINISHED_FACTOR = 5;
const STEADY_ROUNDS_MIN = 3;
/** A trend counts from this total change, and this many standard errors. */
const TREND = { gain: 0.05, z: 3 } as const;

/** The rounds with only the readings of nodes that had had their values for so long. */
export function settledRounds(
  rounds: readonly Round[],
  trialUs: number,
  controlUs = trialUs,
): readonly Round[] {
  return rounds
    .map(({ trial, control }) => ({
      trial: trial.filter(({ ageUs }) => ageUs >= trialUs),
      control: control.filter(({ ageUs }) => ageUs >= controlUs),
    }))
    .filter(({ trial }) => trial.length > 0);
}

function tailsIn({ key }: Goal, readings: readonly Reading[]): readonly Tail[] {
  return readings.flatMap(({ tails }) => tails[key] ?? []);
}

/**
 * How long after a change a window holds only requests that began under the new values, and its share of the slow ones.
 * That is the longest duration in these readings; 0 if the goal is no duration.
 */
export function longestUsIn(goal: Goal, readings: readonly Reading[]): number {
  return Math.min(DURATION_MAX_US, Math.max(0, ...tailsIn(goal, readings).map(({ longestUs }) => longestUs)));
}

/**
 * Whether the candidate may look good only because its slow requests have not ended yet: the old values have a tail of
 * slow requests, the new ones have far fewer, and there has not been time for slower ones to end.
 */
export function mayHideUnfinished(goal: Goal, old: readonly Reading[], next: readonly Reading[]): boolean {
  const slowIn = (readings: readonly Reading[]): Outcomes => {
    const tails = tailsIn(goal, readings);
    return { bad: sumBy(tails, ({ slow }) => slow), good: sumBy(tails, ({ count, slow }) => count - slow) };
  };
  const slowWindows = tailsIn(goal, old).filter(({ slow }) => slow > 0);
  if (slowWindows.length === 0 || !hasMoreBad(slowIn(old), slowIn(next))) return false;
  const slowUs = median(slowWindows.map(({ longestUs }) => longestUs));
  return next.every(({ ageUs }) => ageUs < UNFINISHED_FACTOR * slowUs);
}

/** The standard deviation of one window around its node's mean, as a share. */
function noiseIn(goal: Goal, readings: readonly Reading[]): number {
  const samples = byNode(readings)
    .map((own) => sampleIn(goal, own))
    .filter(({ count }) => count >= 2);
  const squares = sumBy(
    samples,
    (one) => ((one.count - 1) * varianceOf(one)) / (isLogarithmic(goal) ? 1 : one.mean * one.mean || 1),
  );
  return Math.sqrt(
    squares /
      Math.max(
        1,
        sumBy(samples, ({ count }) => count - 1),
      ),
  );
}

/** The change of a least-squares line over the series, and how many standard errors that is. */
function trendOf(series: readonly number[], noise: number): { readonly gain: number; readonly z: number } {
  const { length } = series;
  const xs = series.map((_, at) => at - (length - 1) / 2);
  const [mean, spread] = [sumBy(series, (y) => y) / length, sumBy(xs, (x) => x * x)];
  const points = series.map((y, at) => ({ x: xs[at] as number, y: y - mean }));
  const slope = sumBy(points, ({ x, y }) => x * y) / spread;
  // A candidate may be noisier than the old values were. The median keeps the bend of a warm-up from counting as noise.
  const jumps = series.slice(1).map((y, at) => Math.abs(y - (series[at] as number) - slope));
  const error = Math.max(noise, median(jumps), 1e-9) / Math.sqrt(spread);
  return { gain: slope * (length - 1), z: slope / error };
}

export interface SteadyState {
  /** The newest rounds without a trend; the last three if there are none such. */
  readonly rounds: readonly Round[];
  /** In standard errors: how clearly the candidate is still improving over those rounds. Negative if it is getting worse. */
  readonly trendZ: number;
  readonly isSteady: boolean;
  /** How much better the candidate does now than in its first rounds, and how long it took to get there. Both are 0 without a clear change. */
  readonly shift: number;
  readonly settledUs: number;
}

/** The change during a transient, and its rounds, from which it is worth waiting for in later trials. */
const TRANSIENT = { gain: 0.15, rounds: 2 } as const;

/** Drops the first rounds for as long as the candidate's gain has a trend. Without control nodes, the gain is over `before`. */
export function steadyState(goal: Goal, before: readonly Reading[], settled: readonly Round[]): SteadyState {
  const measured = settled.filter(({ trial }) => sampleIn(goal, trial).count > 0);
  if (measured.length < STEADY_ROUNDS_MIN)
    return { rounds: settled, trendZ: 0, isSteady: true, shift: 0, settledUs: 0 };
  const controls = readingsIn(measured, "control");
  const usual = [controls, before, measured[0]?.trial ?? []]
    .map((one) => sampleIn(goal, one))
    .find(({ count }) => count > 0);
  const gains = measured.map(({ trial, control }) => {
    const own = sampleIn(goal, control);
    return logGain(goal, own.count > 0 ? own : (usual ?? own), sampleIn(goal, trial)).gain;
  });
  const perRound = (readings: readonly Reading[]): number =>
    readings.length === 0 ? 0 : measured.length / readings.length;
  const noise =
    noiseIn(goal, [...before, ...controls]) *
    Math.sqrt(perRound(readingsIn(measured, "trial")) + perRound(controls));
  const hasTrend = (from: number): boolean => {
    const { gain, z } = trendOf(gains.slice(from), noise);
    return Math.abs(gain) > TREND.gain && Math.abs(z) > TREND.z;
  };
  let from = 0;
  while (gains.length - from > STEADY_ROUNDS_MIN && hasTrend(from)) from++;
  const trend = trendOf(gains.slice(from), noise);
  const shift =
    from < TRANSIENT.rounds ? 0 : median(gains.slice(from)) - median(gains.slice(0, TRANSIENT.rounds));
  const isClear = Math.abs(shift) > TRANSIENT.gain;
  const first = measured[from] as Round;
  return {
    rounds: from === 0 ? settled : settled.slice(settled.indexOf(first)),
    trendZ: Math.abs(trend.gain) > TREND.gain ? trend.z : 0,
    isSteady: !hasTrend(from),
    shift: isClear ? shift : 0,
    settledUs: isClear ? Math.min(...first.trial.map(({ ageUs }) => ageUs)) : 0,
  };
}
