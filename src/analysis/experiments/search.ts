/**
 * Searches all live variables of a run together, for a starting value and a range for each. It tries fixed values on one seed,
 * confirms the start and the corners of the ranges on two more, and compares the advice with the alternatives on unused seeds.
 *
 * Invariants
 * - The jobs of a round depend only on the earlier rounds. So the result is the same on any number of workers, wherever they run.
 * - The search and its confirmation take at most `plan.budget` runs.
 */

import { createPrng } from "#beam/base/index.ts";
import { nextOpenUnit } from "#beam/numeric/index.ts";
import { hasOneValue, type VariableRange } from "#mabeam/tuning/model/index.ts";
import { auto, type Space, type Trial } from "#ml/samplers/index.ts";
import { findWideningPoint } from "./search-ends.ts";
import { distanceBetween, placeOf, valueNear } from "./search-grid.ts";
import { agentsJob, fixedJob, fixedRanges, initialPoint, type Point } from "./search-plan.ts";
import {
  chooseStart,
  findSafest,
  growRanges,
  isInside,
  isSamePoint,
  listCorners,
  REGRET_TIE,
} from "./search-ranges.ts";
import { type RankedPoint, rankPoints, scoreRun, stopRuleOn } from "./search-ranking.ts";
import type { SearchJob, SearchPlan, SearchRun, SearchState } from "./search-types.ts";
import type { SweepValue } from "./sweep.ts";

/** Yields the jobs of each round. The `runs` that its function was given have their results when it resumes. */
type Steps<Value> = Generator<readonly SearchJob[], Value, undefined>;

/** After the finalists, so many further starts are tried before the best confirmed one is taken. */
const EXTRA_STARTS = 2;
/** Up to this many corners are each run on both further seeds. More alternate if several variables have ranges, which still puts each end on both. */
const FEW_CORNERS = 4;

/** The rounds of a search. `update` hears of each new stage. */
export function* searchSteps(
  plan: SearchPlan,
  runs: readonly SearchRun[],
  update: (change: Partial<SearchState>) => void,
): Steps<void> {
  const { search, comparison } = plan.seeds;
  // The run's own values go first, so that every later trial has something to lose against.
  yield [fixedJob(plan, "search", initialPoint(plan), { seed: search })];
  for (let round = 0; round < ROUNDS; round++) {
    const ranked = rankPoints(runs);
    const scoring = stopRuleOn(ranked, search);
    yield proposePoints(plan, ranked, round).map((point) =>
      fixedJob(plan, "search", point, { seed: search, scoring }),
    );
  }
  update({ stage: "confirmation" });
  yield finalistJobs(plan, runs);
  let start = yield* confirmStart(plan, runs);
  if (start === undefined) return;
  let tested = yield* moveStart(plan, runs, yield* widenRanges(plan, runs, start));
  start = tested.map((range) => range.start);
  if (isOutclassed(runs, start)) {
    start = (yield* confirmStart(plan, runs)) ?? start;
    tested = fixedRanges(plan, start);
  }
  const didAgentsHarm = !tested.every(hasOneValue) && (yield* doAgentsHarm(plan, runs, start, tested));
  const ranges = didAgentsHarm ? fixedRanges(plan, start) : tested;
  update({ stage: "comparison", ranges, didAgentsHarm });
  yield comparison.flatMap((seed) => [
    { ...fixedJob(plan, "comparison", initialPoint(plan), { seed }), policy: "untuned" as const },
    agentsJob(plan, "comparison", [], seed),
    fixedJob(plan, "comparison", start, { seed }),
    agentsJob(plan, "comparison", ranges, seed),
  ]);
}

/** The jobs that a point still lacks on these seeds. */
function missingJobs(
  plan: SearchPlan,
  ranked: readonly RankedPoint[],
  point: Point,
  seeds = plan.seeds.confirmation,
): readonly SearchJob[] {
  const { runs = [] } = ranked.find(({ values }) => isSamePoint(values, point)) ?? {};
  return seeds
    .filter((seed) => runs.every((run) => run.seed !== seed))
    .map((seed) => fixedJob(plan, "confirmation", point, { seed, scoring: stopRuleOn(ranked, seed) }));
}

/** The best point, a rival, and the run's own values unless they have clearly lost, on the further seeds. */
function finalistJobs(plan: SearchPlan, runs: readonly SearchRun[]): readonly SearchJob[] {
  const first = rankPoints(runs);
  const best = chooseStart(plan, first);
  const others = first.filter((one) => one !== best && one.scored.length > 0);
  // A rival shows whether a further seed is hard for every point, or only for the best.
  const rival =
    findSafest(
      plan,
      first,
      others.filter(({ isGood }) => isGood),
    ) ?? others[0];
  const lossOf = (point?: RankedPoint): number => point?.scored[0]?.loss ?? 0;
  const own = others.find(
    (one) => isSamePoint(one.values, initialPoint(plan)) && lossOf(one) <= 2 * lossOf(best) + 50,
  );
  return [...new Set([best, rival, own])].flatMap((one) => (one ? missingJobs(plan, first, one.values) : []));
}

/** Runs the best point on the further seeds, and the next best while those do worse there. Undefined if no point is usable. */
function* confirmStart(plan: SearchPlan, runs: readonly SearchRun[]): Steps<Point | undefined> {
  for (let extra = 0; ; extra++) {
    const ranked = rankPoints(runs);
    const chosen = chooseStart(plan, ranked);
    const jobs = chosen === undefined ? [] : missingJobs(plan, ranked, chosen.values);
    if (chosen === undefined || jobs.length === 0) return chosen?.values;
    const confirmed = ranked.find(
      ({ scored, meetsLimits }) => scored.length > jobs.length && meetsLimits === chosen.meetsLimits,
    );
    const isSpent = runs.length + jobs.length > plan.budget;
    if (isSpent || (extra >= EXTRA_STARTS && confirmed !== undefined)) return (confirmed ?? chosen).values;
    yield jobs;
  }
}

/** Whether the start misses an objective or a constraint, while another point meets them all. A corner can be the first that does. */
function isOutclassed(runs: readonly SearchRun[], start: Point): boolean {
  const meeting = rankPoints(runs).filter(({ meetsLimits }) => meetsLimits);
  return meeting.length > 0 && meeting.every(({ values }) => !isSamePoint(values, start));
}

/** Runs the corners of the ranges, which no trial may have visited, and narrows the ranges until all their corners are good. */
function* confirmRanges(
  plan: SearchPlan,
  runs: readonly SearchRun[],
  start: Point,
): Steps<readonly VariableRange[]> {
  const seeds = plan.seeds.confirmation;
  let within: readonly VariableRange[] | undefined;
  for (;;) {
    const ranked = rankPoints(runs);
    const cornerJobs = (ranges: readonly VariableRange[]): readonly SearchJob[] => {
      const corners = listCorners(ranges);
      const alternates = corners.length > FEW_CORNERS && ranges.filter((one) => !hasOneValue(one)).length > 1;
      return corners.flatMap(({ values, parity }) =>
        missingJobs(plan, ranked, values, alternates ? seeds.slice(parity, parity + 1) : seeds),
      );
    };
    // The agents' own runs within the ranges need room too.
    const left = plan.budget - runs.length - seeds.length;
    const canConfirm = (ranges: readonly VariableRange[]): boolean => cornerJobs(ranges).length <= left;
    within = growRanges(plan, ranked, start, { within, canConfirm });
    if (within.every(hasOneValue) || cornerJobs(within).length === 0) return within;
    yield cornerJobs(within);
  }
}

/** Confirms the ranges, and spends the runs that are left on the gaps beyond their ends, which the sampler may have skipped. */
function* widenRanges(
  plan: SearchPlan,
  runs: readonly SearchRun[],
  start: Point,
): Steps<readonly VariableRange[]> {
  const { search, confirmation } = plan.seeds;
  for (;;) {
    const ranges = yield* confirmRanges(plan, runs, start);
    const ranked = rankPoints(runs);
    const point = findWideningPoint(plan, ranked, ranges);
    // The trial needs room for its own confirmation, and for that of the agents.
    if (point === undefined || runs.length + 1 + 2 * confirmation.length > plan.budget) return ranges;
    yield [fixedJob(plan, "search", point, { seed: search, scoring: stopRuleOn(ranked, search) })];
  }
}

/** The confirmation may have found a cliff near the start. A better start within the ranges replaces it, if that is confirmed too. */
function* moveStart(
  plan: SearchPlan,
  runs: readonly SearchRun[],
  ranges: readonly VariableRange[],
): Steps<readonly VariableRange[]> {
  const ranked = rankPoints(runs);
  const point = chooseStart(plan, ranked)?.values;
  if (point === undefined || !isInside(ranges, point)) return ranges;
  const jobs = missingJobs(plan, ranked, point);
  if (runs.length + jobs.length + plan.seeds.confirmation.length > plan.budget) return ranges;
  yield jobs;
  if (rankPoints(runs).every(({ isGood, values }) => isGood || !isInside(ranges, values)))
    return ranges.map((range, at) => ({ ...range, start: point[at] ?? range.start }));
  return yield* confirmRanges(
    plan,
    runs,
    ranges.map(({ start }) => start),
  );
}

/** Whether the agents do clearly worse within the ranges than the starting values do. A change can do harm where no fixed value does. */
function* doAgentsHarm(
  plan: SearchPlan,
  runs: readonly SearchRun[],
  start: Point,
  ranges: readonly VariableRange[],
): Steps<boolean> {
  yield plan.seeds.confirmation.map((seed) => agentsJob(plan, "confirmation", ranges, seed));
  return runs
    .filter(({ policy }) => policy === "ranges")
    .some((run) => {
      const same = runs.find(({ seed, values }) => seed === run.seed && isSamePoint(values, start));
      const [agents, fixed] = [scoreRun(run, runs), same && scoreRun(same, runs)];
      if (agents === undefined || fixed === undefined) return true;
      const isWorse = agents.loss - fixed.loss > Math.max(25, 0.05 * fixed.loss);
      return isWorse || (fixed.meetsLimits && !agents.meetsLimits);
    });
}

// Chooses the points of one round of a search, with the sampler `auto`.

const ROUNDS = 3;
/** A suggestion may round to a point that was tried. After so many of those, points are drawn at random. */
const SUGGESTIONS_MAX = 2;
const DRAWS_MAX = 50;
/** As a share of the scale. A wider gap between two good values is still tried, because it may hide a bad one. */
const SETTLED_GAP_MAX = 0.15;

/** New points. A small or well-known space gives fewer, or none. The sampler sees each point's rank, because the ranking has no single figure. */
function proposePoints(plan: SearchPlan, ranked: readonly RankedPoint[], round: number): readonly Point[] {
  const { variables } = plan;
  const count = 5 + 2 * variables.length;
  const source = createPrng("value search", plan.seeds.search, round);
  const space: Space = variables.map(({ name, choices }) =>
    choices ? { name, type: "choice", choices } : { name, type: "float", low: 0, high: 1 },
  );
  const trialOf = (point: Point, value: number | null): Trial => ({
    place: variables.map((variable, axis) => placeOf(variable, point[axis] as SweepValue)),
    state: value === null ? "running" : "complete",
    value,
  });
  const points: Point[] = [];
  let repeats = 0;
  while (points.length < count && repeats < DRAWS_MAX) {
    const trials = [
      ...ranked.map(({ values }, rank) => trialOf(values, rank)),
      ...points.map((one) => trialOf(one, null)),
    ];
    const place =
      repeats < SUGGESTIONS_MAX
        ? auto.suggest(space, trials, source, 1 + ROUNDS * count)
        : variables.map(() => nextOpenUnit(source));
    const point = variables.map((variable, axis) => valueNear(variable, place[axis] as number));
    const isNew = [...points, ...ranked.map(({ values }) => values)].every((one) => !isSamePoint(one, point));
    if (isNew) points.push(point);
    repeats = isNew ? 0 : repeats + 1;
  }
  return points.filter((point) => !isSettled(plan, ranked, point));
}

/**
 * Whether a value lies between two close neighbours that both did well, and that are both clearly behind the best. Its run would move
 * neither the start nor an end of the range. With several variables, the points are too sparse for that.
 */
function isSettled({ variables }: SearchPlan, ranked: readonly RankedPoint[], point: Point): boolean {
  const [variable, other] = variables;
  if (variable === undefined || other !== undefined || variable.choices !== undefined) return false;
  const ascending = ranked.toSorted((a, b) => Number(a.values[0]) - Number(b.values[0]));
  const next = ascending.findIndex(({ values }) => Number(values[0]) > Number(point[0]));
  const [below, above] = [ascending[next - 1], ascending[next]];
  if (below === undefined || above === undefined) return false;
  return (
    distanceBetween(variables, below.values, above.values) <= SETTLED_GAP_MAX &&
    [below, above].every(({ isGood, regret }) => isGood && regret > (ranked[0]?.regret ?? 0) + REGRET_TIE)
  );
}
