/**
 * Ranks the points that a search has run. A point is one value for each variable.
 *
 * A point that meets all objectives and constraints comes before any that does not. Then fewer bad events decide, then the excess
 * over constraints and interests' limits, and then the tuned metrics. Runs are compared only on the same seed, and differences
 * within noise count as ties.
 */

import { sumBy } from "#beam/numeric/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import type { StopRule, TrialScore } from "./order.ts";
import type { Point } from "./search-plan.ts";
import type { SearchRun } from "./search-types.ts";
import { missOf } from "./sweep-answer.ts";
import { isComparable, marksOf } from "./sweep-runs.ts";

/** A run that reached its end. */
export interface Scored {
  readonly run: SearchRun;
  readonly score: TrialScore;
  /** The bad events, with the requests that were never answered. */
  readonly loss: number;
  readonly meetsLimits: boolean;
  /** The sum of the shares by which it passed constraints and interests' limits. */
  readonly excess: number;
}

export interface RankedPoint {
  readonly values: Point;
  readonly runs: readonly SearchRun[];
  /** Empty if one of its runs was stopped or is unusable. */
  readonly scored: readonly Scored[];
  readonly meetsLimits: boolean;
  /** Whether it did as well as the best point on each of its seeds. */
  readonly isGood: boolean;
  /** How far the tuned metrics of its first run are behind the best, as a share. */
  readonly regret: number;
}

/** The least excess of a missed limit. It stands for a constraint that was broken for only part of the run. */
const EXCESS_MIN = 0.02;
/** Where no bad events are counted, a good point's tuned metrics are within this share of the best. */
const REGRET_MAX = 0.2;
/** The share of events that may still be under way when a run ends. */
const OPEN_SHARE = 0.02;

/** By how many bad events two runs can differ by chance: two standard deviations of a count, or 3% of a large one. */
export function noiseOf(bad: number): number {
  return 3 + Math.max(2 * Math.sqrt(bad), 0.03 * bad);
}

/** The objectives, constraints and interests' limits that a run missed. */
export function listMisses({ outcome }: SearchRun): readonly RunResult[] {
  const results = [...(outcome?.results ?? []), ...(outcome?.score?.levels ?? [])];
  return results.filter((one) => one.limit !== undefined && missOf([one], one).length > 0);
}

/** The constraints and interests' limits that a run broke. */
export function listBrokenLimits(run: SearchRun): readonly RunResult[] {
  return listMisses(run).filter(({ objectiveTitle }) => objectiveTitle === undefined);
}

export function isInterest({ id }: RunResult): boolean {
  return id.startsWith("interest/");
}

/** Undefined for a run that was stopped or is unusable. `others` are the runs that it is compared with. */
export function scoreRun(run: SearchRun, others: readonly SearchRun[]): Scored | undefined {
  const score = run.outcome?.score;
  if (score === undefined || score.hasLost || !isComparable(marksOf(run))) return undefined;
  const misses = listMisses(run);
  const limits = listBrokenLimits(run);
  // A service that answers hardly anything has few late answers, so the answers that it lacks count as well.
  const { total } = others
    .flatMap(({ seed, outcome }) => (seed === run.seed && outcome?.score) || [])
    .reduce((most, one) => (one.good > most.good ? one : most), score);
  const unanswered = limits.length < misses.length ? Math.max(0, (1 - OPEN_SHARE) * total - score.total) : 0;
  return {
    run,
    score,
    loss: (score.bad ?? 0) + unanswered,
    meetsLimits: misses.every(isInterest),
    excess: sumBy(limits, excessOf),
  };
}

function excessOf({ value, limit }: RunResult): number {
  const bound = limit?.atMost ?? limit?.atLeast ?? 0;
  if (value === null) return 1;
  const beyond = limit?.atMost === undefined ? bound - value : value - bound;
  return Math.max(EXCESS_MIN, beyond / (Math.abs(bound) || 1));
}

type Grouped = Pick<RankedPoint, "values" | "runs" | "scored" | "meetsLimits">;

function groupByPoint(all: readonly SearchRun[]): readonly Grouped[] {
  const fixed = all.filter(({ policy, stage }) => policy === "fixed" && stage !== "comparison");
  return [...new Set(fixed.map(({ values }) => JSON.stringify(values)))].map((key) => {
    const runs = fixed.filter(({ values }) => JSON.stringify(values) === key);
    const each = runs.flatMap((run) => scoreRun(run, fixed) ?? []);
    const scored = each.length === runs.length ? each : [];
    const meetsLimits = scored.length > 0 && scored.every((one) => one.meetsLimits);
    return { values: runs[0]?.values as Point, runs, scored, meetsLimits };
  });
}

/** How far a run is behind the runs of `rivals` on its seed. Zero is a tie, and it must be zero without rivals. */
type Gap = (one: Scored, rivals: readonly Scored[]) => number;

const lossGap: Gap = ({ loss }, rivals) => {
  const least = Math.min(loss, ...rivals.map((one) => one.loss));
  return Math.max(0, (loss - least) / noiseOf(least) - 1);
};

const excessGap: Gap = ({ excess }, rivals) =>
  Math.max(0, excess - 1.1 * Math.min(excess, ...rivals.map((one) => one.excess)));

const tunedGap: Gap = ({ score }, rivals) =>
  sumBy([...score.levels.entries()], ([at, { isTuned, better, value }]) => {
    const others = rivals.flatMap((one) => one.score.levels[at]?.value ?? []);
    if (!isTuned || others.length === 0) return 0;
    if (value === null) return 1;
    const best = (better === "higher" ? Math.max : Math.min)(value, ...others);
    return best === value ? 0 : Math.abs(value - best) / Math.max(Math.abs(value), Math.abs(best));
  });

/** The points that were run with fixed values, the best first. */
export function rankPoints(runs: readonly SearchRun[]): readonly RankedPoint[] {
  const points = groupByPoint(runs);
  const keys = new Map<Grouped, number[]>(points.map((point) => [point, []]));
  let leaders = points;
  /** Adds a sort key to every point, and keeps as leaders those within `tolerance` of the best. */
  const narrow = (keyOf: (point: Grouped) => number, tolerance = 0): void => {
    for (const point of points) keys.get(point)?.push(keyOf(point));
    const last = (point: Grouped): number => keys.get(point)?.at(-1) ?? 0;
    const least = Math.min(...leaders.map(last));
    leaders = leaders.filter((point) => last(point) <= least + tolerance);
  };
  const worstGap = (gap: Gap, own: readonly Scored[]): number => {
    const rivals = leaders.flatMap(({ scored }) => scored);
    const on = (seed: number): readonly Scored[] => rivals.filter(({ run }) => run.seed === seed);
    return Math.max(0, ...own.map((one) => gap(one, on(one.run.seed))));
  };
  // Of two runs that ended early, the one that lasted longer is the better.
  const endOf = (point: Grouped): number =>
    Math.min(...point.runs.map(({ outcome }) => outcome?.reachedUs ?? 0));
  narrow((point) => (point.scored.length > 0 ? 0 : 1 + 1 / (1 + endOf(point))));
  narrow(({ meetsLimits }) => Number(!meetsLimits));
  narrow(({ scored }) => worstGap(lossGap, scored));
  narrow(({ scored }) => worstGap(excessGap, scored));
  const countsBad = runs.some(({ outcome }) => typeof outcome?.score?.bad === "number");
  narrow(({ scored }) => worstGap(tunedGap, scored.slice(0, 1)), countsBad ? Infinity : REGRET_MAX);
  const compare = (a: Grouped, b: Grouped): number =>
    keys
      .get(a)
      ?.map((key, at) => key - (keys.get(b)?.[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0;
  return points.toSorted(compare).map((point) => ({
    ...point,
    isGood: point.scored.length > 0 && leaders.includes(point),
    regret: keys.get(point)?.at(-1) ?? 0,
  }));
}

/** When a further run on this seed has clearly lost against the points so far. */
export function stopRuleOn(ranked: readonly RankedPoint[], seed: number): StopRule {
  const leader = ranked.flatMap(({ scored }) => scored).find(({ run }) => run.seed === seed);
  if (leader === undefined) return {};
  const { loss, score, meetsLimits, excess, run } = leader;
  // Against a leader that breaks a constraint, any run can still win while it is within its error budget.
  const most = meetsLimits ? loss : Math.max(loss, score.errorBudget);
  const isBounded = score.bad !== null && (meetsLimits || score.total > 0);
  const level = score.levels[0]?.value ?? null;
  // Only the tuned metric can beat a faultless leader. A run that does not, and is far more work to simulate, is hopeless.
  const isFaultless = meetsLimits && excess === 0 && loss <= noiseOf(0) && level !== null;
  return {
    ...(isBounded && { badMax: Math.ceil(1.2 * most + 50) }),
    ...(isFaultless && { costMax: { events: 2 * (run.outcome?.events ?? 0), level } }),
  };
}
