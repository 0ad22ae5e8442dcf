/**
 * Chooses the fixed values to run: a coarse grid (the powers of two, for a small whole number), then by bisection the neighbours
 * of the best value, and only after that value's exact run the edges of the band in each period. Last, a value
 * is run without shortening where the traffic is close to its capacity.
 */

import { ln, sumBy } from "#beam/numeric/index.ts";
import type { ParameterValue } from "#beam/world/scenario.ts";
import { pickValueBetween } from "../experiments/suggested-values.ts";
import type { Factor } from "../experiments/sweep.ts";
import {
  type BandQuestion,
  type BandRecords,
  type BandRun,
  findFactorOf,
  listBaselines,
  listRecordedValues,
  nameFixedRun,
  planFixedRun,
  planUnshortenedRun,
} from "./band-runs.ts";
import { isClearlyMore } from "./chance.ts";
import { breaksConstraint, listPeriods, meetsObjectives, sliceJudgedSeconds } from "./periods.ts";
import type { VariantSecond } from "./recorder.ts";

interface TestedValue {
  readonly value: ParameterValue;
  readonly seconds: readonly VariantSecond[];
  /** False if some come from a quick run. */
  readonly isExact: boolean;
}

export interface PaintedValue extends TestedValue {
  /** The run that has to go on, because a shortened run cannot tell whether a backlog grows. */
  readonly decidingRun?: BandRun;
}

interface RankedValue extends Omit<TestedValue, "seconds"> {
  readonly lost: number;
  readonly isBreaking: boolean;
  /** False if no other value could do better by more than chance. */
  readonly isBeatable: boolean;
}

export interface BandPlan {
  /** What the band needs, as far as is known, with the most urgent first. */
  readonly runs: readonly BandRun[];
  /** Those that have not reached the question's time. */
  readonly pending: readonly BandRun[];
  /** The exact run with the fewest losses. It is null until no other value is expected to lose clearly less. */
  readonly best: ParameterValue | null;
}

/** Each value is a world in memory that has to keep up with the open run. */
const VALUES_MAX = 24;
/** Bisection stops at gaps of this share of the variable's axis. */
const RESOLUTION = 1 / 64;
/** The second best value is run exactly too, unless it is expected to lose this many times as much as the best. */
const RUNNER_UP_FACTOR = 2;
/** How far the losses of two runs of one value differ by chance. */
const CHANCE = { ofLost: 0.15, ofSent: 0.01, events: 50 } as const;

const countLost = (seconds: readonly VariantSecond[]): number => sumBy(seconds, ({ lost }) => lost);

/** Whether quick runs may stand in. They may not once one has lost more or less than its exact twin, before any extrapolation. */
function canTrainLittle(question: BandQuestion, factor: Factor, records: BandRecords): boolean {
  if (Object.keys(question.subject.littleTraining).length === 0) return false;
  return listRecordedValues(factor, records).every((value) => {
    const [exact = [], quick = []] = [false, true].map(
      (isQuick) => records[nameFixedRun(factor, value, isQuick)]?.seconds,
    );
    let [lost, gap, sent] = [0, 0, 0];
    const skipS = quick.findIndex(({ isExtrapolated }) => isExtrapolated);
    return exact.slice(0, skipS < 0 ? quick.length : skipS).every((second, at) => {
      lost += second.lost;
      gap += second.lost - (quick[at]?.lost ?? 0);
      sent += second.sent;
      return Math.abs(gap) <= CHANCE.ofLost * lost + CHANCE.ofSent * sent + CHANCE.events;
    });
  });
}

/** Each value with its exact record, which the quick one continues while the exact run is on its way. */
function listTestedValues(question: BandQuestion, records: BandRecords): readonly TestedValue[] {
  const factor = findFactorOf(question);
  if (factor === undefined) return [];
  const takesQuick = canTrainLittle(question, factor, records);
  return listRecordedValues(factor, records).flatMap((value) => {
    const { seconds: exact = [], problem } = records[nameFixedRun(factor, value)] ?? {};
    const quick = (takesQuick && records[nameFixedRun(factor, value, true)]?.seconds) || [];
    const isExact = problem !== undefined || exact.length >= Math.min(quick.length, question.untilS);
    const seconds = isExact ? exact : [...exact, ...quick.slice(exact.length)];
    return seconds.length === 0 ? [] : { value, seconds, isExact };
  });
}

/** The tested values with the seconds of their unshortened runs. The ranking does without those, so that the best value stays. */
export function listPaintedValues(question: BandQuestion, records: BandRecords): readonly PaintedValue[] {
  const { subject, run, untilS } = question;
  const factor = findFactorOf(question);
  if (factor === undefined) return [];
  const periods = listPeriods(subject, run, untilS);
  return listTestedValues(question, records).map((tested) => {
    if (tested.isExact) return tested;
    const unshortened = planUnshortenedRun(question, factor, tested.value);
    const { seconds: whole = [], problem } = records[unshortened.id] ?? {};
    const [exact = [], quick = []] = [false, true].map(
      (isQuick) => records[nameFixedRun(factor, tested.value, isQuick)]?.seconds,
    );
    const seconds = tested.seconds.map((second, at) => exact[at] ?? whole[at] ?? second);
    // After its first skip, a shortened run has other random arrivals than the run itself.
    const skipS = quick.findIndex(({ isExtrapolated }) => isExtrapolated);
    const trueS = skipS < 0 || problem !== undefined ? Infinity : Math.max(skipS, exact.length, whole.length);
    const isDoubtful = periods
      .filter(({ toS }) => toS > trueS)
      .flatMap((period) => sliceJudgedSeconds(tested.seconds, period))
      .some(({ isNearCapacity }) => isNearCapacity);
    return { ...tested, seconds, ...(isDoubtful && { decidingRun: unshortened }) };
  });
}

/** The fewest losses first. Of equal values it takes the initial one, or else one whose exact run is there. */
function rankValues(question: BandQuestion, tested: readonly TestedValue[]): readonly RankedValue[] {
  const { subject, untilS } = question;
  const current = findFactorOf(question)?.current;
  return tested
    .filter(({ seconds }) => seconds.length >= untilS)
    .map(({ value, seconds, isExact }) => {
      const counted = seconds.slice(0, untilS);
      const [isBreaking, lost] = [breaksConstraint(subject, counted), countLost(counted)];
      const rank = [isBreaking, lost, value !== current, !isExact].map(Number);
      return { value, lost, isExact, isBreaking, isBeatable: isBreaking || isClearlyMore(lost, 0), rank };
    })
    .sort((a, b) => a.rank.map((one, at) => one - (b.rank[at] as number)).find(Boolean) ?? 0);
}

function isClearlyBetter(one: RankedValue, other: RankedValue): boolean {
  return one.isBreaking === other.isBreaking ? isClearlyMore(other.lost, one.lost) : other.isBreaking;
}

/** The value whose exact run decides next: the best one if nothing else needs a run. Undefined while quick runs must decide. */
function findFinalist(ranked: readonly RankedValue[], isSearched: boolean): RankedValue | undefined {
  const [best, runnerUp] = ranked.filter(({ isExact }) => isExact);
  const challenger = ranked.find(({ isExact }) => !isExact);
  const tie = [best, challenger].find((one) => one?.isBeatable === false);
  if (tie || !isSearched) return tie;
  if (best === undefined || challenger === undefined) return best ?? challenger;
  // Quick runs can put close values in the wrong order, so two such values are run exactly.
  const isClose = (one: RankedValue | undefined): boolean =>
    one?.isBreaking === best.isBreaking && one.lost < RUNNER_UP_FACTOR * best.lost;
  return isClearlyBetter(challenger, best) || (isClose(challenger) && !isClose(runnerUp)) ? challenger : best;
}

/** Chooses the next variants to run. The search can miss a narrow band between two values that fail alike. */
export function planBand(question: BandQuestion, records: BandRecords): BandPlan {
  const { untilS, chosen, seeksOnlyBest } = question;
  const isPending = ({ id }: BandRun): boolean =>
    (records[id]?.seconds.length ?? 0) < untilS && records[id]?.problem === undefined;
  const toPlan = (wanted: readonly BandRun[], best: ParameterValue | null): BandPlan => {
    const runs = [...new Map(wanted.map((run) => [run.id, run])).values()];
    return { runs, pending: runs.filter(isPending), best };
  };
  const baselines = Object.values(listBaselines(question));
  const factor = findFactorOf(question);
  if (factor === undefined) return toPlan(baselines, null);
  const exactly = (value: ParameterValue): BandRun => planFixedRun(question, factor, value, false);
  const leading = [...(chosen === null ? [] : [chosen]), ...(seeksOnlyBest ? [] : [factor.current])];
  const takesQuick = canTrainLittle(question, factor, records);
  const runOf = (value: ParameterValue): BandRun =>
    planFixedRun(
      question,
      factor,
      value,
      takesQuick && !leading.includes(value) && isPending(exactly(value)),
    );
  const isDone = (values: readonly ParameterValue[]): boolean => !values.map(runOf).some(isPending);
  const hasArrived = ({ seconds }: TestedValue): boolean => seconds.length >= untilS;
  const tested = listTestedValues(question, records).filter(hasArrived);
  const painted = seeksOnlyBest ? [] : listPaintedValues(question, records).filter(hasArrived);
  const refine = (values: readonly ParameterValue[], seeksEdges: boolean): readonly ParameterValue[] => {
    if (!isDone(values) || values.length >= VALUES_MAX) return values;
    const searched = (seeksEdges ? painted : tested).filter(({ value }) => values.includes(value));
    const added = bisect(question, factor, searched, seeksEdges).filter((value) => !values.includes(value));
    return added.length === 0 ? values : refine([...values, ...added].slice(0, VALUES_MAX), seeksEdges);
  };
  const grid = listGridValues(factor);
  const forBest = refine(grid, false);
  const forBand = seeksOnlyBest ? forBest : refine(forBest, true);
  const ranked = rankValues(question, tested);
  // An exact run can send the bisection along another path, although the best value's neighbours are known.
  const isSearched =
    isDone(forBest) || (isDone(grid) && bisect(question, factor, tested, false).length === 0);
  const candidates = ranked.filter(({ value, isExact }) => isExact || forBest.includes(value));
  const finalist = findFinalist(candidates, isSearched);
  const best = finalist?.isExact ? finalist : undefined;
  // A value at an edge of the band can turn out better still. The best one stays until that value's exact run has ended.
  const better = ranked.filter((one) => best && isClearlyBetter(one, best)).slice(0, 1);
  const runExactly = [...leading, finalist?.value, better[0]?.value];
  return toPlan(
    [
      ...leading.map(exactly),
      ...(finalist ? [exactly(finalist.value)] : []),
      ...forBest.map(runOf),
      ...baselines,
      ...better.map(({ value }) => exactly(value)),
      ...forBand.map(runOf),
      ...painted.flatMap(({ value, decidingRun }) => (!runExactly.includes(value) && decidingRun) || []),
    ],
    best?.value ?? null,
  );
}

function listGridValues({
  suggested,
  choices,
  current,
  isWhole,
  min = 0,
  max = Infinity,
}: Factor): readonly ParameterValue[] {
  if (choices !== undefined) return choices.slice(0, VALUES_MAX);
  const isPowerOfTwo = (value: number): boolean => (value & (value - 1)) === 0;
  const doubling = suggested.filter((one) => [current, min, max].includes(one) || isPowerOfTwo(Number(one)));
  return isWhole && min > 0 && max <= 512 && max >= 16 * min && doubling.length > 4 ? doubling : suggested;
}

/** The values between tested neighbours that are worth a run, with those beside the best value first. */
function bisect(
  question: BandQuestion,
  factor: Factor,
  tested: readonly TestedValue[],
  seeksEdges: boolean,
): readonly number[] {
  const { subject, run, untilS } = question;
  if (factor.choices !== undefined || factor.hasInvalidValues || typeof factor.current !== "number")
    return [];
  const [leader] = rankValues(question, tested);
  const best = tested.findIndex(({ value }) => value === leader?.value);
  // A gap has the place of the value below it.
  const gaps = leader?.isBeatable ? [best - 1, best] : [];
  for (const period of seeksEdges ? listPeriods(subject, run, untilS) : []) {
    const judged = tested.map(({ seconds }) => sliceJudgedSeconds(seconds, period));
    const works = judged.map((seconds) => meetsObjectives(subject, seconds));
    gaps.push(...works.flatMap((one, at) => (at > 0 && one !== works[at - 1] ? at - 1 : [])));
    if (works.some((one) => one !== false)) continue;
    // The band may be narrower than the grid.
    const lost = judged.map(countLost);
    const nearest = lost.indexOf(Math.min(...lost));
    if (2 * Math.min(...lost) < Math.max(...lost)) gaps.push(nearest - 1, nearest);
  }
  const values = tested.map(({ value }) => Number(value));
  const place = (values[0] ?? 0) > 0 ? ln : Number;
  const narrowest = RESOLUTION * (place(values.at(-1) ?? 1) - place(values[0] ?? 1));
  return [...new Set(gaps)].flatMap((at) => {
    const [low, high] = [values[at], values[at + 1]];
    if (low === undefined || high === undefined || place(high) - place(low) < narrowest) return [];
    return pickValueBetween(low, high, factor) ?? [];
  });
}
