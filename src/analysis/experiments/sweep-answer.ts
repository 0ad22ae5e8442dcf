/**
 * Computes the answer of a sweep as data: which points (combinations of the varied values) met the limits, and which did best. A
 * limit is a service-level objective or a constraint.
 *
 * Invariants
 * - A point meets the limits only if, on every seed, its run was comparable (see `isComparable`) and met them.
 * - A point is the best only if no rival beat it on any seed, and only once all runs have finished.
 * - Every finished run is in the answer, with its marks, which say what went wrong in it.
 */

import {
  findResult,
  isModelResult,
  mergeResultSpecs,
  type ResultSpec,
  type RunResult,
  resultValue,
} from "#beam/world/run-result.ts";
import type { Factor, SweepPlan, SweepPoint } from "./sweep.ts";
import { isComparable, marksOf, type RunMark, resultsOf, type SweepRun } from "./sweep-runs.ts";
import { dropCrowdedFields, listCrowdedFields } from "./text-fields.ts";

export interface AnsweredRun {
  readonly seed: number;
  /** The run's value of `SweepAnswer.result`; null if it has none. */
  readonly value: number | null;
  /** The objectives and constraints that the run missed, with their values. `isTemporary`: it missed one for only part of the run. */
  readonly missed: readonly {
    readonly id: string;
    readonly value: number | null;
    readonly isTemporary?: true;
  }[];
  readonly marks: readonly RunMark[];
}

export interface AnsweredPoint {
  readonly values: SweepPoint;
  /** The point's finished runs, in the order of the seeds. */
  readonly runs: readonly AnsweredRun[];
  /** On how many seeds the point met all limits. `unknown`: some seed has no comparable run. With no limits, every run meets them. */
  readonly verdict: "every_seed" | "some_seeds" | "no_seed" | "unknown";
  /** Several points are the best if they tie on every seed. */
  readonly isBest: boolean;
}

export interface SweepAnswer {
  readonly factors: readonly Factor[];
  readonly seeds: readonly number[];
  readonly isComplete: boolean;
  /** The results that a user's model declares, and those for which some run has a value. The scenario's own come first, and supplementary ones last. */
  readonly results: readonly ResultSpec[];
  /** The result by which points are compared; null while no run has a result, or the one that was asked for. */
  readonly result: ResultSpec | null;
  /** The id that was asked for, if no run has such a result. */
  readonly missingResultId: string | null;
  /** The objectives and constraints. */
  readonly limits: readonly ResultSpec[];
  readonly points: readonly AnsweredPoint[];
  /** The points in which the agents chose the variables. */
  readonly agents: readonly AnsweredPoint[];
  /** For each seed, the indexes of the points that did best on it. Empty if nothing can be ranked, or if all tie. */
  readonly bestBySeed: readonly (readonly number[])[];
  /** How many of the run's own inputs were left out, because they change what is varied. */
  readonly inputsLeftOut: number;
  /** The agents' text fields that have too many values to be among the results. */
  readonly fieldsLeftOut: readonly string[];
  /** The notes on probable mistakes in a user's code, from the first run that has any. */
  readonly notes: readonly string[];
}

interface Measured {
  readonly seed: number;
  readonly results: readonly RunResult[];
  readonly notes: readonly string[] | undefined;
  readonly marks: readonly RunMark[];
}

interface Judged extends Pick<AnsweredPoint, "values" | "verdict"> {
  readonly runs: readonly (Measured & Pick<AnsweredRun, "missed">)[];
}

/** Builds the answer. Points are compared by `resultId`, or, without one, by the first result in which they differ. */
export function answerSweep(plan: SweepPlan, runs: readonly SweepRun[], resultId?: string): SweepAnswer {
  const { seeds } = plan.sweep;
  const byPoint = groupByPoint(plan, runs);
  const lists = byPoint.flatMap((point) => point.runs.map(({ results }) => results));
  const ownIds = new Set(runs.flatMap(({ outcome }) => outcome?.results.map(({ id }) => id) ?? []));
  const rankOf = ({ id, isSupplementary }: ResultSpec): number =>
    isSupplementary ? 2 : ownIds.has(id) ? 0 : 1;
  const specs = mergeResultSpecs(lists);
  const wanted = resultId === undefined ? undefined : findResult(specs, resultId);
  const results = dropCrowdedFields(specs, wanted)
    .filter(
      (spec) =>
        isModelResult(spec) ||
        lists.some((list) => list.some(({ id, value }) => id === spec.id && value !== null)),
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const limits = results.filter(({ limit }) => limit !== undefined);
  const judged = byPoint.map((point) => judge(point, limits, seeds.length));
  const fixed = judged.filter(({ values }) => !values.includes(null));
  const meeting = fixed.filter(({ verdict }) => verdict === "every_seed");
  const known = fixed.filter(({ verdict }) => verdict !== "unknown");
  const rivals = meeting.length > 0 ? meeting : known;
  const usual = results.filter(({ isSupplementary }) => !isSupplementary);
  const own = usual.filter(({ id }) => ownIds.has(id));
  const result =
    resultId === undefined
      ? tellingResult(own.length > 0 ? own : usual, rivals.length > 1 ? rivals : known)
      : (results.find((spec) => spec === wanted) ?? null);
  const isComplete = runs.length === plan.jobs.length;
  const winners = isComplete && result !== null && known.length > 1 ? winnersBySeed(rivals, result) : [];
  const answered = (point: Judged): AnsweredPoint => ({
    values: point.values,
    verdict: point.verdict,
    isBest: winners.length > 0 && winners.every((best) => best.includes(point)),
    runs: point.runs.map(({ seed, missed, marks, results: all }) => {
      return { seed, value: result && resultValue(all, result), missed, marks };
    }),
  });
  return {
    ...{ factors: plan.varied.map(({ factor }) => factor), seeds, isComplete, results, result, limits },
    missingResultId: result === null ? (resultId ?? null) : null,
    points: fixed.map(answered),
    agents: judged.filter((point) => !fixed.includes(point)).map(answered),
    bestBySeed: winners.map((best) => best.map((point) => fixed.indexOf(point))),
    inputsLeftOut: plan.leftOut.length,
    fieldsLeftOut: listCrowdedFields(specs),
    notes: byPoint.flatMap((point) => point.runs).find(({ notes }) => notes !== undefined)?.notes ?? [],
  };
}

/** The values of the answer's result in those runs of a point that can be compared. */
export function comparableValues({ runs }: AnsweredPoint): readonly number[] {
  return runs.flatMap(({ value, marks }) => (value !== null && isComparable(marks) ? value : []));
}

function groupByPoint(
  { jobs }: SweepPlan,
  runs: readonly SweepRun[],
): readonly { readonly values: SweepPoint; readonly runs: readonly Measured[] }[] {
  const finished = new Map(runs.map((run) => [JSON.stringify([run.values, run.seed]), run]));
  const points = new Map<string, { values: SweepPoint; runs: Measured[] }>();
  for (const { values, order } of jobs) {
    const point = points.get(JSON.stringify(values)) ?? { values, runs: [] };
    points.set(JSON.stringify(values), point);
    const run = finished.get(JSON.stringify([values, order.seed]));
    if (run === undefined) continue;
    point.runs.push({
      seed: run.seed,
      results: run.outcome ? resultsOf(run.outcome) : [],
      notes: run.outcome?.notes,
      marks: marksOf(run),
    });
  }
  return [...points.values()];
}

function judge(
  point: { readonly values: SweepPoint; readonly runs: readonly Measured[] },
  limits: readonly ResultSpec[],
  seeds: number,
): Judged {
  const runs = point.runs.map((run) => ({
    ...run,
    missed: isComparable(run.marks) ? limits.flatMap((spec) => missOf(run.results, spec)) : [],
  }));
  const comparable = runs.filter(({ marks }) => isComparable(marks));
  const kept = comparable.filter(({ missed }) => missed.length === 0).length;
  const verdict = kept === seeds ? "every_seed" : kept > 0 ? "some_seeds" : "no_seed";
  return { values: point.values, runs, verdict: comparable.length < seeds ? "unknown" : verdict };
}

/** The run's miss of one limit, if any. Each run has its own limit, which can depend on the varied values. A null value is a miss. */
export function missOf(results: readonly RunResult[], { id }: ResultSpec): AnsweredRun["missed"] {
  const own = results.find((one) => one.id === id);
  if (own === undefined) return [];
  const { value, limit: { atLeast = -Infinity, atMost = Infinity } = {} } = own;
  if (value === null || value < atLeast || value > atMost) return [{ id, value }];
  return own.wasBreached ? [{ id, value, isTemporary: true }] : [];
}

/**
 * Picks the first result in which the points differ. It prefers one that a user's model declares, and then one that says whether
 * higher or lower is better.
 */
function tellingResult(results: readonly ResultSpec[], points: readonly Judged[]): ResultSpec | null {
  const differing = results.filter(
    (spec) =>
      new Set(points.map(({ runs }) => runs.map((run) => resultValue(run.results, spec)).join())).size > 1,
  );
  const preferred = differing.find(isModelResult) ?? differing.find(({ better }) => better !== undefined);
  return preferred ?? differing[0] ?? results[0] ?? null;
}

/** The best points for each seed. Runs are paired by seed, because a seed that is hard for one value is usually hard for all. */
function winnersBySeed(rivals: readonly Judged[], result: ResultSpec): readonly (readonly Judged[])[] {
  // A model's condition that never held has taken longer than any that did.
  const absent = isModelResult(result) ? Number.POSITIVE_INFINITY : null;
  const columns = rivals.map(({ runs }) => runs.map(({ results }) => resultValue(results, result) ?? absent));
  if (result.better === undefined || columns.some((values) => values.includes(null))) return [];
  const pick = result.better === "lower" ? Math.min : Math.max;
  const winners = (columns[0] ?? []).map((_, seedAt) => {
    const values = columns.map((column) => column[seedAt] as number);
    return rivals.filter((_rival, at) => values[at] === pick(...values));
  });
  const isTie = rivals.length > 1 && winners.every((best) => best.length === rivals.length);
  return isTie ? [] : winners;
}
