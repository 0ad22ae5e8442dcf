/** How interests bear on the judging of a trial: by whose metric, and for how long. */

import { findProposal } from "../../mabeam/variables/index.ts";
import {
  causeOf,
  effectsOf,
  findInterest,
  isClearEffect,
  isJudgedFor,
  isResolved,
  outcomeOf,
  positionsOf,
} from "../interests/index.ts";
import { attributableRounds, type Case, GAIN_MIN, type Judgement, UNDECIDED } from "../judge/index.ts";
import { type Draft, type Interest, isProbation, type Trial, TUNING, type Verdict } from "../model/index.ts";

const ROUNDS_MIN = 3;

/** The interest whose metric judges a trial. A probation looks for the gain for which its change was accepted. */
export function leadInterest({ state, loop }: Draft, trial: Trial): Interest | undefined {
  if (!isProbation(trial)) return findInterest(loop, trial.interest);
  const { stakes } = findProposal(state, trial.proposal ?? "") ?? {};
  if (stakes === undefined || stakes.priority === "slo") return undefined;
  const won = state[TUNING].trials.find((one) => one.proposal === trial.proposal && !isProbation(one));
  const gainers = loop.interests.filter((_, at) => stakes.stances[at]?.decision === "accept");
  return gainers.find((one) => isJudgedFor(loop, one, won ?? trial)) ?? gainers[0];
}

/** A verdict that goes to a vote waits until every interest knows its own, and one that will be vetoed does not wait for proof. */
export function withInterests(
  { state, loop }: Draft,
  trial: Trial,
  given: Case,
  judgement: Judgement,
): Judgement {
  const { verdict, isProvisional } = judgement;
  if (
    loop.interests.length === 0 ||
    given.roundsLeft <= 0 ||
    isProvisional ||
    outcomeOf(judgement) !== "neutral"
  )
    return judgement;
  const isForVote = verdict === "better" || (trial.purpose === "vote" && verdict !== null);
  const rounds = attributableRounds(given).length;
  if (
    !isForVote &&
    (trial.interest === undefined || rounds < ROUNDS_MIN || (verdict ?? "not_sure") !== "not_sure")
  )
    return judgement;
  const positions = positionsOf(loop, state[TUNING], trial, effectsOf(loop.interests, given));
  const isVetoed = positions.some(
    (one) => one.effect && isClearEffect(one.effect) && causeOf(one) === "limit",
  );
  if (isForVote) {
    const isRestoring = positions.some((one) => causeOf(one) === "restored");
    // Only a veto could stop a change that restores a limit.
    const open = positions.filter(
      (one) => !isRestoring || causeOf({ ...one, isSensitive: true }) === "limit",
    );
    return (isVetoed && trial.purpose !== "vote") || open.every((one) => isResolved(one, rounds))
      ? judgement
      : UNDECIDED;
  }
  const own = positions.find(({ interest }) => interest.id === trial.interest)?.effect;
  return isVetoed && own?.error != null && own.gain > Math.max(GAIN_MIN, own.error)
    ? { verdict: "better" }
    : judgement;
}

/** The verdict that an effect gives an interest for which the trial was not judged. A gain needs a trial of its own. */
export function verdictOfEffect(effect: { readonly gain: number; readonly error: number | null }): Verdict {
  if (effect.gain >= GAIN_MIN) return "not_sure";
  return isClearEffect(effect) ? "worse" : "no_gain";
}
