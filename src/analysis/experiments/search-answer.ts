/** Reads the answer of a search from its state, whether it is running, stopped or complete. */

import { listed, pluralize, SECOND_US } from "#beam/base/index.ts";
import { mean } from "#beam/numeric/index.ts";
import { mergeResultSpecs } from "#beam/world/run-result.ts";
import {
  formatRanges,
  hasOneValue,
  RANGES_PARAMETER,
  type VariableRange,
} from "#mabeam/tuning/model/index.ts";
import { NBSP } from "../figures/numbers.ts";
import { labelVariable, settingText, variableTitle } from "../narration/variable-wording.ts";
import { explainEnds } from "./search-ends.ts";
import { fixedRanges, initialPoint, type Point } from "./search-plan.ts";
import { chooseStart, isSamePoint } from "./search-ranges.ts";
import { isInterest, listMisses, noiseOf, type RankedPoint, rankPoints } from "./search-ranking.ts";
import type {
  ComparisonRow,
  RangeEnd,
  SearchAdvice,
  SearchAnswer,
  SearchPlan,
  SearchPolicy,
  SearchRun,
  SearchStage,
  SearchState,
  SearchTrial,
} from "./search-types.ts";
import { isComparable, marksOf, markText } from "./sweep-runs.ts";
import { limitText, lowerFirst, upperFirst } from "./sweep-text.ts";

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
    return values.length === 0 ? null : mean(values);
  };
  return { policy, title, trials, bad: meanOf("bad"), tuned: meanOf("tuned") };
}

// The answer of a search in words.

type Facts = Omit<SearchAnswer, "text">;

/** Tuned metrics that differ by less than this share count as equal in the comparison. */
const TUNED_TIE = 0.05;

/** `start` is the point of the advised starting values. */
function describeSearch(
  plan: SearchPlan,
  state: SearchState,
  facts: Facts,
  start: RankedPoint | undefined,
): SearchAnswer["text"] {
  const missed = mergeResultSpecs(start?.runs.map(listMisses) ?? []);
  const interests = mergeResultSpecs([start?.runs.flatMap(listMisses).filter(isInterest) ?? []]);
  const limits = missed.filter(({ id }) => interests.every((one) => one.id !== id));
  const names = listed(plan.variables.map(variableTitle), "or");
  const detail = [
    limits.length > 0 && `The best missed ${listed(limits.map(limitText))}.`,
    interests.length > 0 && `The advised start is past the limit of ${listed(interests.map(limitText))}.`,
    describeLoad(plan, state),
    state.didAgentsHarm && "Other values did as well, but the agents did harm when they moved between them.",
    plan.leftOut.length > 0 &&
      `These runs leave out ${pluralize(plan.leftOut.length, "change")} that you made to “${names}”.`,
    describeMarks(state),
  ];
  return {
    headline: describeAdvice(plan, state, facts),
    ends: describeEnds(facts),
    detail: detail.filter(Boolean).join(" "),
    verdict: facts.isComplete ? describeComparison(facts) : "",
  };
}

function describeAdvice(
  { variables }: SearchPlan,
  state: SearchState,
  { advice, isComplete, trials }: Facts,
): string {
  if (advice === null)
    return isComplete ? "No tested value gave a usable run." : "No trial has a result yet.";
  const isFixed = advice.ranges.every(hasOneValue);
  const values = listed(
    advice.ranges.map((range, at) => {
      const setting = settingText(variables[at] ?? range, String(range.start));
      return isFixed ? setting : `${setting} (${describeRange(range)})`;
    }),
  );
  if (state.ranges === null) return `The best so far is ${values}, which is not yet confirmed.`;
  const didAnyMeet = trials.some(
    ({ verdict, missed }) => verdict !== "stopped" && verdict !== "unusable" && missed.length === 0,
  );
  const caveat = advice.isConfirmed ? "" : ", but no runs were left to confirm that on further seeds";
  if (!advice.meetsLimits)
    return `No tested value met all objectives and constraints${didAnyMeet ? " on every seed" : ""}; the best is ${values}${caveat}.`;
  if (!advice.isConfirmed) return `The best is ${values}${caveat}.`;
  return isFixed
    ? `Use ${values}, and do not tune ${variables.length > 1 ? "them" : "it"}.`
    : `Start with ${values}.`;
}

function describeRange(range: VariableRange): string {
  if (hasOneValue(range)) return "fixed";
  const { min, max, choices } = range;
  return choices ? `tune among ${listed(choices.map(String))}` : `tune from ${min} to ${max}`;
}

/** One sentence for each variable. Of several variables, it leaves out those that keep one value. */
function describeEnds({ variables, advice, badTitle }: Facts): string {
  const isSingle = variables.length === 1;
  const sentences = variables.flatMap((variable) => {
    const [low, high] = advice?.ends.filter(({ name }) => name === variable.name) ?? [];
    if (low === undefined || high === undefined || (!isSingle && low.value === high.value)) return [];
    const both = [low, high].map((end) => describeEnd(end, badTitle, isSingle)).join("; ");
    return isSingle ? `${upperFirst(both)}.` : `For ${labelVariable(variable)}: ${both}.`;
  });
  return sentences.join(" ");
}

function describeEnd(
  { side, value, reason, worse, sameFrom }: RangeEnd,
  badTitle: string | null,
  isSingle: boolean,
): string {
  if (sameFrom !== undefined)
    return `all values tried from ${Math.min(sameFrom, value)} to ${Math.max(sameFrom, value)} served this load equally well, so only another load can show which are safe`;
  if (reason === "limit") return `${value} is the variable’s ${side === "min" ? "minimum" : "maximum"}`;
  const beyond = `${side === "min" ? "below" : "above"} ${value}`;
  if (reason === "untried") return `nothing ${beyond} was tried${isSingle ? "" : " within the other ranges"}`;
  if (worse === undefined) return `values ${beyond} did well, but were not confirmed`;
  const failure =
    worse.missed.length > 0
      ? `missed ${listed(worse.missed.map(limitText))}`
      : worse.hasMoreBad && badTitle !== null
        ? `had more ${lowerFirst(badTitle)}`
        : "did worse";
  return reason === "margin"
    ? `${value} keeps a margin from ${worse.value}, which ${failure}`
    : `${beyond}, the next value tried (${worse.value}) ${failure}`;
}

function describeLoad({ run, surge }: SearchPlan, { runs }: SearchState): string {
  const seconds = (us: number): string => `${us / SECOND_US}${NBSP}s`;
  const tested = `${runs.length > 0 ? "Tested" : "Testing"} for ${seconds(run.untilUs)}`;
  if (surge !== null)
    return `${tested}, with ${surge.factor} times the normal traffic from ${seconds(surge.atUs)} on. The search added this surge, because the run has no plan.`;
  if (run.inputs.length === 0) return `${tested}, with the run’s own traffic.`;
  const lines = runs.find(({ outcome }) => outcome !== null)?.outcome?.score?.plan ?? [];
  const more = run.inputs.length - lines.length;
  const parts = [...lines, ...(more > 0 ? [`and ${more} more`] : [])];
  // A plan's lines have quotation marks of their own.
  return `${tested}, under the run’s plan${lines.length > 0 ? ` (${parts.join("; ")})` : ""}.`;
}

/** Names the first run that went wrong, or else the first action that had no effect. */
function describeMarks({ runs }: SearchState): string {
  const marked = runs.map(marksOf).filter((marks) => marks.length > 0);
  const unusable = marked.filter((marks) => !isComparable(marks));
  const [first] = unusable[0] ?? marked[0] ?? [];
  if (first === undefined) return "";
  return unusable.length > 0
    ? `${pluralize(unusable.length, "run")} did not count; the first: ${markText(first)}.`
    : `${pluralize(marked.length, "run")} did not follow the plan; the first: ${markText(first)}.`;
}

/** The figure in which two rows clearly differ, the bad events before the tuned metric, and whether the first row is the better. */
function compareRows(
  { badTitle, tuned }: Facts,
  one: ComparisonRow,
  other: ComparisonRow,
): { readonly isBetter: boolean; readonly what: string } | undefined {
  const [bad, otherBad] = [one.bad ?? 0, other.bad ?? 0];
  if (badTitle !== null && Math.abs(bad - otherBad) > noiseOf(Math.min(bad, otherBad)))
    return { isBetter: bad < otherBad, what: lowerFirst(badTitle) };
  const [misses, otherMisses] = [one, other].map(({ trials }) =>
    trials.every(({ missed }) => missed.length > 0),
  );
  if (misses !== otherMisses) return { isBetter: !misses, what: "objectives and limits" };
  if (tuned === null || one.tuned === null || other.tuned === null) return undefined;
  if (Math.abs(one.tuned - other.tuned) <= TUNED_TIE * Math.abs(other.tuned)) return undefined;
  const direction = one.tuned < other.tuned ? "lower" : "higher";
  return { isBetter: direction === tuned.better, what: lowerFirst(tuned.title) };
}

function describeComparison(facts: Facts): string {
  const [untuned, , fixed, ranged] = facts.comparison;
  if (untuned === undefined || fixed === undefined || ranged === undefined) return "";
  const isUnusable = ({ trials }: ComparisonRow): boolean =>
    trials.some(({ verdict }) => verdict === "unusable");
  if ([fixed, ranged].some(isUnusable))
    return "A run with the advice went wrong on an unused seed, so do not rely on it.";
  const gain = compareRows(facts, ranged, untuned);
  const own = compareRows(facts, ranged, fixed);
  const overall = gain
    ? `The advice did ${gain.isBetter ? "better" : "worse"} than no tuning on ${gain.what}.`
    : "The run’s own values did as well as the advice.";
  const agents =
    own === undefined
      ? "The agents add nothing to the best fixed values."
      : own.isBetter
        ? `The agents did better than the best fixed values on ${own.what}.`
        : `The agents add nothing: the best fixed values did better on ${own.what}.`;
  return isUnusable(untuned) ? agents : `${overall} ${agents}`;
}
