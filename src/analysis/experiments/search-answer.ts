/** Reads the answer of a search from its state, whether it is running, stopped or complete. */

import { sum } from "../../engine/numeric/index.ts";
import { mergeResultSpecs } from "../../engine/world/run-result.ts";
import { formatRanges, RANGES_PARAMETER } from "../../platform/tuning/model/index.ts";
import { explainEnds } from "./search-ends.ts";
import { fixedRanges, initialPoint, type Point } from "./search-plan.ts";
import { chooseStart, isSamePoint } from "./search-ranges.ts";
import { listMisses, type RankedPoint, rankPoints } from "./search-ranking.ts";
import { describeSearch } from "./search-text.ts";
import type {
  ComparisonRow,
  SearchAdvice,
  SearchAnswer,
  SearchPlan,
  SearchPolicy,
  SearchRun,
  SearchStage,
  SearchState,
  SearchTrial,
} from "./search-types.ts";
import { isComparable, marksOf } from "./sweep-runs.ts";

const ROW_TITLES: readonly (readonly [SearchPolicy, string])[] = [
  ["untuned", "No tuning"],
  ["agents", "Agents alone"],
  ["fixed", "Best fixed values"],
  ["ranges", "Agents within the ranges"],
];

export function answerSearch(plan: SearchPlan, state: SearchState): SearchAnswer {
  const { runs, stage } = state;
  const ranked = rankPoints(runs);
  const compared = runs.filter((run) => run.stage === "comparison");
  const trials = runs.flatMap((run) => {
    const point = ranked.find((one) => one.runs.includes(run));
    return point === undefined ? [] : readTrial(run, point.isGood);
  });
  const outcome = runs.find((run) => run.outcome !== null)?.outcome;
  const hasRequests = outcome?.results.some(({ id }) => id === "late_or_failed");
  const [tuned = null] = mergeResultSpecs([outcome?.score?.levels.filter(({ isTuned }) => isTuned) ?? []]);
  const starts = state.ranges?.map(({ start }) => start);
  const start = starts ? ranked.find(({ values }) => isSamePoint(values, starts)) : chooseStart(plan, ranked);
  const count = (name: SearchStage): number => runs.filter((run) => run.stage === name).length;
  const held: Partial<Record<SearchPolicy, Point | undefined>> = {
    untuned: initialPoint(plan),
    fixed: starts,
  };
  const rows = ROW_TITLES.map(([policy, title]) =>
    rowOf(compared, policy, held[policy] ? `${title} (${held[policy].join(", ")})` : title),
  );
  const facts = {
    variables: plan.variables,
    isComplete: stage === "done",
    trials,
    runCounts: { search: count("search"), confirmation: count("confirmation"), comparison: compared.length },
    badTitle:
      typeof outcome?.score?.bad !== "number" ? null : hasRequests ? "Late or failed requests" : "Bad events",
    tuned,
    advice: start === undefined ? null : adviceOf(plan, state, ranked, start),
    comparison: state.ranges === null ? [] : rows,
  };
  return { ...facts, text: describeSearch(plan, state, facts, start) };
}

/** A run with its figures. Outside the ranking, a run counts as good if it missed no limit. */
export function readTrial(run: SearchRun, isGood = listMisses(run).length === 0): SearchTrial {
  const score = run.outcome?.score;
  const verdict = !isComparable(marksOf(run))
    ? "unusable"
    : score?.hasLost
      ? "stopped"
      : isGood
        ? "good"
        : "worse";
  return {
    run,
    bad: score?.bad ?? null,
    tuned: score?.levels.find(({ isTuned }) => isTuned)?.value ?? null,
    verdict,
    missed: listMisses(run).map(({ objectiveTitle, title }) => objectiveTitle ?? title),
  };
}

function adviceOf(
  plan: SearchPlan,
  state: SearchState,
  ranked: readonly RankedPoint[],
  start: RankedPoint,
): SearchAdvice {
  const ranges = state.ranges ?? fixedRanges(plan, start.values);
  const hasAllSeeds = plan.seeds.confirmation.every((seed) => start.runs.some((run) => run.seed === seed));
  return {
    ranges,
    ends: state.ranges === null || state.didAgentsHarm ? [] : explainEnds(plan, ranked, ranges),
    set: `${RANGES_PARAMETER.name}=${formatRanges(ranges)}`,
    isConfirmed: state.ranges !== null && hasAllSeeds,
    meetsLimits: start.meetsLimits,
  };
}

function rowOf(runs: readonly SearchRun[], policy: SearchPolicy, title: string): ComparisonRow {
  const trials = runs.filter((run) => run.policy === policy).map((run) => readTrial(run));
  const meanOf = (field: "bad" | "tuned"): number | null => {
    const values = trials.flatMap((one) => (one.verdict === "unusable" ? [] : (one[field] ?? [])));
    return values.length === 0 ? null : sum(values) / values.length;
  };
  return { policy, title, trials, bad: meanOf("bad"), tuned: meanOf("tuned") };
}
