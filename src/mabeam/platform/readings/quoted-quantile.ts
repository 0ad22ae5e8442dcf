/** The one pair of figures that pages and the summary give for a quantile in a trial. */

import { isLogarithmic } from "../../tuning/measure/index.ts";
import {
  criteriaOf,
  type Effect,
  type Goal,
  isSameGoal,
  type Loop,
  type Trial,
} from "../../tuning/model/index.ts";

/**
 * A high quantile moves with each slow request that it covers, and a trial pools its windows in several ways. The ballots'
 * figures stand for all of them. Undefined if no interest has them, or if something else has decided the trial.
 */
export function quotedQuantile(
  loop: Loop,
  trial: Trial,
  goal: Goal | undefined = criteriaOf(loop, trial.changes).study?.objective,
): Effect | undefined {
  if (goal === undefined || !hasMergedQuantile(trial, goal) || trial.decidedBy !== undefined)
    return undefined;
  const interest = loop.interests.find((one) => isSameGoal(one.goal, goal));
  return interest && trial.effects?.[interest.id];
}

/** A repair is judged by its last windows only, and a trial with a finding by other evidence. */
export function hasMergedQuantile({ finding, isWide }: Trial, goal: Goal): boolean {
  return isLogarithmic(goal) && finding === undefined && !isWide;
}

/** The trial with those figures as its pooled result. */
export function withQuotedFigures(loop: Loop, trial: Trial): Trial {
  const quoted = trial.effects && quotedQuantile(loop, trial);
  if (quoted === undefined || trial.pooled === null) return trial;
  return { ...trial, pooled: { ...trial.pooled, current: quoted.current, candidate: quoted.candidate } };
}
