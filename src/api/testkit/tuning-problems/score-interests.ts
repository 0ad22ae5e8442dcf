/** Scores the tuning of a problem with interests by the true steady states of the values that were tried and agreed. */

import { SECOND_US } from "#beam/base/index.ts";
import { levelAt, RUN_S } from "./conditions.ts";
import {
  describeInterestProblem,
  generateInterestProblem,
  type InterestProblem,
} from "./generate-interests.ts";
import { itemAt } from "./item-at.ts";
import { errorBudgetOf, steadyState } from "./model.ts";
import { type ProblemOptions, type ProblemRun, runProblem } from "./run-problem.ts";
import { brokenObjectivesIn } from "./score.ts";
import { gridOf, positionOf, type Values } from "./settings.ts";
import { overLimit } from "./team.ts";

export interface TeamScore {
  /** Each interest's true figure at the final load. */
  readonly figures: readonly { readonly name: string; readonly initial: number; readonly final: number }[];
  /** Interests past their limits, which other values would keep together with those that are kept now. */
  readonly brokenLimits: readonly string[];
  /** Tried values that are clearly better for every interest that they affect. */
  readonly betterForAll: Values | undefined;
  /** Whether the agreed values have twice returned to earlier ones while the conditions stayed the same. */
  readonly goesBackAndForth: boolean;
  /** In a problem without declared interests: the objectives that end over 10% worse than they began. */
  readonly sacrificed: readonly string[];
}

export interface InterestScore extends TeamScore, ProblemRun {
  readonly seed: number;
  readonly description: string;
  /** The objectives that are missed at the end, and that the untuned run meets. */
  readonly brokenObjectives: readonly string[];
}

type History = Pick<ProblemRun, "final" | "changes" | "trials">;

/** A limit is kept within this factor, and can be met if some values stay this far inside. No measurement is more exact. */
const LIMIT_TOLERANCE = 1.05;
const CLEAR_FACTOR = 1.1;
/** Values are the same if they are within this share of each setting's range. */
const SAME_POSITION = 0.02;
/** The time that a team has to act on a trial, or on a change of the conditions. */
const REACTION_S = 10;
const UNFINISHED = ["running", "no_data", "stale", "conditions_changed", "cancelled"];

function costsOf({ team, finalLoad }: InterestProblem, values: Values): readonly number[] {
  return team.interests.map(({ model }) => steadyState(model, values, finalLoad).cost);
}

function meetsObjective(problem: InterestProblem, values: Values): boolean {
  return steadyState(problem, values, problem.finalLoad).badShare <= errorBudgetOf(problem) / 2;
}

function limitsKept({ team, finalLoad }: InterestProblem, values: Values, factor: number): readonly string[] {
  return team.interests
    .filter((one) => overLimit(one, steadyState(one.model, values, finalLoad).figure) <= factor)
    .map(({ name }) => name);
}

function brokenLimitsAt(problem: InterestProblem, values: Values): readonly string[] {
  const kept = limitsKept(problem, values, LIMIT_TOLERANCE);
  const attainable = gridOf(problem.settings)
    .filter((point) => meetsObjective(problem, point))
    .map((point) => limitsKept(problem, point, 1 / LIMIT_TOLERANCE))
    .filter((names) => kept.every((name) => names.includes(name)));
  return [...new Set(attainable.flat())].filter((name) => !kept.includes(name));
}

function triedValues({ initial }: InterestProblem, { changes, trials }: History): readonly Values[] {
  const finished = trials.filter(
    ({ verdict, endedAtUs }) =>
      !UNFINISHED.includes(verdict) && (endedAtUs ?? 0) <= (RUN_S - REACTION_S) * SECOND_US,
  );
  const candidates = finished.map(({ values, startedAtUs }) => ({
    ...(changes.findLast(({ atS }) => atS - 1 < (startedAtUs ?? 0) / SECOND_US)?.values ?? initial),
    ...(values as Values),
  }));
  return [initial, ...changes.map(({ values }) => values), ...candidates];
}

function isBetterForAll(problem: InterestProblem, values: Values, final: Values): boolean {
  const [costs, finalCosts] = [costsOf(problem, values), costsOf(problem, final)];
  const factors = costs.map((cost, at) => itemAt(finalCosts, at) / cost).filter((factor) => factor !== 1);
  return factors.length > 0 && Math.min(...factors) > CLEAR_FACTOR && meetsObjective(problem, values);
}

function isSteadyBetween({ load, fault: { slow } }: InterestProblem, fromS: number, untilS: number): boolean {
  const levels = Array.from({ length: untilS - fromS + 1 }, (_, at) => levelAt(load, fromS + at));
  const edgesS = slow === undefined ? [] : [slow.fromS, slow.untilS];
  return new Set(levels).size === 1 && edgesS.every((atS) => atS < fromS || atS > untilS);
}

function returnsIn(problem: InterestProblem, changes: History["changes"]): number {
  const all = [{ atS: 0, values: problem.initial }, ...changes];
  const areSame = (a: Values, b: Values): boolean =>
    problem.settings.every(
      (one) =>
        "min" in one &&
        Math.abs(positionOf(one, Number(a[one.name])) - positionOf(one, Number(b[one.name]))) <=
          SAME_POSITION,
    );
  return all.filter(({ atS, values }, at) => {
    const earlier = all.slice(0, at).findLastIndex((one) => areSame(one.values, values));
    const hasLeft = earlier >= 0 && earlier < at - 1;
    return hasLeft && isSteadyBetween(problem, itemAt(all, earlier + 1).atS - REACTION_S, atS);
  }).length;
}

export function scoreTeam(problem: InterestProblem, history: History): TeamScore {
  const { team, initial, finalLoad } = problem;
  const { final } = history;
  const [initialCosts, finalCosts] = [costsOf(problem, initial), costsOf(problem, final)];
  return {
    figures: team.interests.map(({ name, model }) => ({
      name,
      initial: steadyState(model, initial, finalLoad).figure,
      final: steadyState(model, final, finalLoad).figure,
    })),
    brokenLimits: brokenLimitsAt(problem, final),
    betterForAll: triedValues(problem, history).find((values) => isBetterForAll(problem, values, final)),
    goesBackAndForth: returnsIn(problem, history.changes) >= 2,
    sacrificed: team.interests
      .filter((_, at) => !team.isDeclared && itemAt(finalCosts, at) > CLEAR_FACTOR * itemAt(initialCosts, at))
      .map(({ name }) => name),
  };
}

/** Generates the problem with interests of a seed, lets the agents tune it, and scores the result. */
export async function scoreInterestProblem({
  seed,
  ...options
}: ProblemOptions & { readonly seed: number }): Promise<InterestScore> {
  const problem = generateInterestProblem(seed);
  const tuned = await runProblem(problem, options, "on");
  return {
    seed,
    description: describeInterestProblem(problem),
    ...tuned,
    ...scoreTeam(problem, tuned),
    brokenObjectives: await brokenObjectivesIn(problem, tuned),
  };
}
