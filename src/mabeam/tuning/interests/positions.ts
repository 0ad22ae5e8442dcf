/** What the log knows of each interest when it judges a trial. */

import {
  type Effects,
  type Interest,
  isSameGoal,
  type Loop,
  type Trial,
  type Tuning,
  type Values,
} from "../model/index.ts";
import { isClearEffect } from "./measure-effects.ts";
import { NOTHING_UNNOTICED, type Position, type TrialOutcome } from "./stances.ts";
import { findInterest, interestStateOf, limitOf } from "./team.ts";

/** A veto needs little proof, so its loss informs later trials only from so many standard errors. */
const VETOED_Z = 1.5;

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

/** Whether the trial has clearly moved the interest, or enough for it to vote against the change. */
export function hasMoved({ effects, stakes, changes, from }: Trial, { id }: Interest): boolean {
  const effect = effects?.[id];
  const { cause } = stakes?.stances.find(({ interest }) => interest === id) ?? {};
  // A trial beside a controlled value says nothing about the step from the agreed one.
  const isControlled = changes.some(
    ({ variable, baseValue }) => (from?.[variable] ?? baseValue) !== baseValue,
  );
  if (effect === undefined || isControlled) return false;
  const isVetoed =
    (cause === "limit" || cause === "reference") && -effect.gain > VETOED_Z * (effect.error ?? 0);
  return isClearEffect(effect) || cause === "loss" || isVetoed;
}

/** Candidates that ran at once disturbed each other. */
function trialsThatMoved({ trials }: Tuning, interest: Interest): readonly Trial[] {
  return trials.filter((one) => one.isWide === undefined && hasMoved(one, interest));
}

/** For each number that the move changes: 1 if going that way has always helped the interest, -1 if it has always harmed it, and else 0. */
export function trendsOf(tuning: Tuning, interest: Interest, from: Values, to: Values): readonly number[] {
  const changed = Object.keys(to).filter((name) => to[name] !== from[name]);
  return changed.map((name) => {
    const move = Number(to[name]) - Number(from[name]);
    const signs = trialsThatMoved(tuning, interest).flatMap(({ changes: [change, other], effects }) =>
      change?.variable === name && other === undefined
        ? Math.sign(
            move * (effects?.[interest.id]?.gain ?? 0) * (Number(change.value) - Number(change.baseValue)),
          )
        : [],
    );
    return signs.every((sign) => sign === signs[0]) ? (signs[0] ?? 0) : 0;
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
    isRelated: interest.isImplicit || interest.studies.includes(trial.study ?? ""),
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
  if (verdict === "better" && kind === "slo") return "repairs_slo";
  return verdict === "better" && decidedBy !== undefined ? "repairs_constraint" : "neutral";
}
