/** What the log knows of each interest when it judges a trial. */

import {
  type Effects,
  type Interest,
  isSameGoal,
  type Loop,
  type Trial,
  type Tuning,
} from "../model/index.ts";
import { isClearEffect } from "./measure-effects.ts";
import { NOTHING_UNNOTICED, type Position, type TrialOutcome } from "./stances.ts";
import { findInterest, interestStateOf, limitOf } from "./team.ts";

/** Whether the trial was judged by this interest's metric. One that names no interest was judged by its study's objective. */
export function isJudgedFor(
  loop: Loop,
  interest: Interest,
  trial: Pick<Trial, "interest" | "study">,
): boolean {
  const goal =
    findInterest(loop, trial.interest)?.goal ?? loop.studies.find(({ id }) => id === trial.study)?.objective;
  return goal !== undefined && isSameGoal(goal, interest.goal);
}

/** The trials that have clearly moved the interest. Candidates that ran at once disturbed each other. */
export function trialsThatMoved({ trials }: Tuning, { id }: Interest): readonly Trial[] {
  return trials.filter(({ effects, isWide }) => {
    const effect = effects?.[id];
    return effect !== undefined && isWide === undefined && isClearEffect(effect);
  });
}

export function positionsOf(loop: Loop, tuning: Tuning, trial: Trial, effects: Effects): readonly Position[] {
  const sharesVariable = ({ changes }: Trial): boolean =>
    changes.some(({ variable }) => trial.changes.some((own) => own.variable === variable));
  return loop.interests.map((interest) => ({
    interest,
    limit: limitOf(tuning, interest),
    effect: effects[interest.id],
    unnoticed: interestStateOf(tuning).unnoticed[interest.id] ?? NOTHING_UNNOTICED,
    isSensitive: trialsThatMoved(tuning, interest).some(sharesVariable),
    hasWon:
      trial.verdict === "better" && outcomeOf(trial) === "neutral" && isJudgedFor(loop, interest, trial),
  }));
}

export function outcomeOf({
  verdict,
  finding,
  decidedBy,
}: Pick<Trial, "verdict" | "finding" | "decidedBy">): TrialOutcome {
  const kind = finding?.kind;
  if (verdict === "harmful")
    return kind === "slo" || kind === "unfinished" || decidedBy !== undefined ? "harms" : "neutral";
  if (kind === "last_good" || (verdict === "better" && (kind === "slo" || kind === "recalled")))
    return "repairs_slo";
  return verdict === "better" && decidedBy !== undefined ? "repairs_constraint" : "neutral";
}
