/**
 * Refines a sweep that chose its own values: further rounds try round values in the gaps beside the best one.
 *
 * Invariant: a refined plan keeps all earlier jobs as the same objects, and depends only on the finished runs.
 */

import { sum } from "#beam/numeric/index.ts";
import { pickValueBetween } from "./suggested-values.ts";
import { planSweep, type SweepJob, type SweepPlan } from "./sweep.ts";
import { type AnsweredPoint, comparableValues, type SweepAnswer } from "./sweep-answer.ts";

/** The rounds after the first one. Each halves the gaps that it tries. */
const ROUNDS_MAX = 3;
/** A sweep of one factor goes on longer while no value meets the limits. With more factors, each round multiplies the runs. */
const UNSOLVED_ROUNDS_MAX = 6;
/** Beside the best value, a gap is refined again while its ends differ by more than this factor. */
const WIDE_RATIO = 2;

/** The plan with further values; undefined if none is worth trying, or if the runs would exceed the limit of a sweep. */
export function refineSweep(plan: SweepPlan, answer: SweepAnswer, round: number): SweepPlan | undefined {
  const best = findBestPoints(answer);
  const goesOn = plan.varied.length === 1 && best[0]?.verdict !== "every_seed";
  if (round > (goesOn ? UNSOLVED_ROUNDS_MAX : ROUNDS_MAX)) return undefined;
  const added = plan.varied.map(({ factor }, at) => {
    const isOwnChoice = plan.sweep.vary[at]?.values === undefined && typeof factor.current === "number";
    if (!isOwnChoice || factor.choices !== undefined || factor.hasInvalidValues) return [];
    return listGaps(answer, best, at, round).flatMap(
      ([low, high]) => pickValueBetween(low, high, factor) ?? [],
    );
  });
  if (added.every(({ length }) => length === 0)) return undefined;
  const vary = plan.varied.map(({ factor, values }, at) => ({
    name: factor.name,
    values: [...values, ...(added[at] ?? [])],
  }));
  const next = planSweep({ ...plan.sweep, vary }, answer.factors);
  if (!next.ok) return undefined;
  const keyOf = ({ values, order }: SweepJob): string => JSON.stringify([values, order.seed]);
  const earlier = new Map(plan.jobs.map((job) => [keyOf(job), job]));
  const jobs = next.value.jobs.map((job) => earlier.get(keyOf(job)) ?? job);
  return { ...next.value, sweep: plan.sweep, jobs };
}

/** The points with the best total over the seeds, among those that met the limits if any did. None if the result has no better direction. */
function findBestPoints({ points, result, seeds }: SweepAnswer): readonly AnsweredPoint[] {
  if (result?.better === undefined) return [];
  const measured = points.filter((point) => comparableValues(point).length === seeds.length);
  const meeting = measured.filter(({ verdict }) => verdict === "every_seed");
  const rivals = meeting.length > 0 ? meeting : measured;
  const totals = rivals.map((point) => sum(comparableValues(point)));
  const top = result.better === "lower" ? Math.min(...totals) : Math.max(...totals);
  return rivals.filter((_, at) => totals[at] === top);
}

/** The gaps of one factor that are worth another value, with the other factors at their best values. */
function listGaps(
  { points }: SweepAnswer,
  best: readonly AnsweredPoint[],
  at: number,
  round: number,
): readonly (readonly [low: number, high: number])[] {
  const [centre] = best;
  if (centre === undefined) return [];
  const line = points.filter(({ values }) => values.every((one, i) => i === at || one === centre.values[i]));
  const isUnsolved = centre.verdict !== "every_seed";
  return line.slice(1).flatMap((upper, i) => {
    const lower = line[i] as AnsweredPoint;
    const [low, high] = [Number(lower.values[at]), Number(upper.values[at])];
    const isBesideBest = best.includes(lower) !== best.includes(upper);
    // Two equal neighbours can lie on both sides of a peak; more equal values are a plateau.
    const isBetweenBest = best.length === 2 && best.includes(lower) && best.includes(upper);
    const isWide = low >= 0 && high > WIDE_RATIO * low;
    const isWorthTrying =
      (isBesideBest && (round === 1 || isUnsolved || isWide)) ||
      (isUnsolved && (isBetweenBest || missOtherLimits(lower, upper)));
    return isWorthTrying ? [[low, high] as const] : [];
  });
}

/** Whether each point meets every limit that the other one misses, so that a value between them may meet all. */
function missOtherLimits(a: AnsweredPoint, b: AnsweredPoint): boolean {
  const listMissed = ({ runs }: AnsweredPoint): readonly string[] =>
    runs.flatMap(({ missed }) => missed.map(({ id }) => id));
  const [ofA, ofB] = [listMissed(a), listMissed(b)];
  return ofA.length > 0 && ofB.length > 0 && ofA.every((id) => !ofB.includes(id));
}
