/** How interests bear on the judging of a trial: by whose metric, and for how long. */

import { sumBy } from "#beam/numeric/index.ts";
import { agentsUp, findProposal, servesLimit } from "../../variables/index.ts";
import type { Position } from "../interests/index.ts";
import {
  causeOf,
  effectsOf,
  findInterest,
  interestOf,
  isClearEffect,
  isJudgedFor,
  isResolved,
  maySpill,
  mayVeto,
  outcomeOf,
  positionsOf,
  stakesOf,
  trendsOf,
} from "../interests/index.ts";
import { attributableRounds, type Case, GAIN_MIN, type Judgement, UNDECIDED } from "../judge/index.ts";
import {
  type Draft,
  type Interest,
  isProbation,
  type Trial,
  TUNING,
  type Verdict,
  valuesOf,
} from "../model/index.ts";

const ROUNDS_MIN = 3;
const OPEN_VERDICTS: readonly (Verdict | null)[] = [null, "not_sure", "no_gain"];
/** The least rounds of a contested change, and the standard errors by which one side of an auction must lead. */
const CONFLICT = { rounds: 6, z: 1.5 } as const;

/** The interest whose metric judges a trial. A probation looks for the gain for which its change was accepted. */
export function leadInterest({ state, loop }: Draft, trial: Trial): Interest | undefined {
  if (!isProbation(trial)) return findInterest(loop, trial.interest);
  const { stakes } = findProposal(state, trial.proposal ?? "") ?? {};
  if (stakes === undefined || stakes.priority === "slo") return undefined;
  const won = state[TUNING].trials.find((one) => one.proposal === trial.proposal && !isProbation(one));
  const gainers = loop.interests.filter((_, at) => stakes.stances[at]?.decision === "accept");
  return gainers.find((one) => isJudgedFor(loop, one, won ?? trial)) ?? gainers[0];
}

/** A conflict is settled for as long as the conditions last, so it is measured for longer. An auction needs the sizes too. */
function isBalanceKnown({ state, loop }: Draft, positions: readonly Position[], rounds: number): boolean {
  if (positions.every((one) => (one.effect?.gain ?? 0) >= 0 || causeOf(one) === "unaffected")) return true;
  if (!loop.weighsGains) return rounds >= CONFLICT.rounds;
  const bids = positions.map(({ interest, effect }) => {
    const { length } = agentsUp(state).filter(
      ({ agent }) => interestOf(loop, state[TUNING], agent) === interest,
    );
    return { amount: length * (effect?.gain ?? 0), error: length * (effect?.error ?? 0) };
  });
  const doubt = CONFLICT.z * Math.sqrt(sumBy(bids, ({ error }) => error * error));
  return rounds >= CONFLICT.rounds && Math.abs(sumBy(bids, ({ amount }) => amount)) > doubt;
}

/** A verdict that goes to a vote waits until every interest knows its own, and one that will be vetoed does not wait for proof. */
export function withInterests(draft: Draft, trial: Trial, given: Case, judgement: Judgement): Judgement {
  const { state, loop } = draft;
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
  if (!isForVote && (trial.interest === undefined || rounds < ROUNDS_MIN || !OPEN_VERDICTS.includes(verdict)))
    return judgement;
  const positions = positionsOf(loop, state[TUNING], trial, effectsOf(loop.interests, given));
  const isVetoed =
    positions.some((one) => one.effect && isClearEffect(one.effect) && causeOf(one) === "limit") &&
    stakesOf(positions, "neutral", () => []).priority === "veto";
  if (isForVote) {
    const isRestoring = positions.some((one) => servesLimit(causeOf(one)));
    // Only a veto could stop a change that serves a limit.
    const overrulesUndeclared = positions.some((one) => causeOf(one) === "restored");
    const open = positions.filter(
      (one) => !isRestoring || mayVeto(one) || (one.interest.isImplicit && !overrulesUndeclared),
    );
    const isKnown =
      open.every((one) => isResolved(one, rounds)) &&
      (isRestoring || isBalanceKnown(draft, positions, rounds));
    if (isVetoed && trial.purpose !== "vote") return judgement;
    if (
      given.study !== undefined &&
      rounds >= ROUNDS_MIN &&
      loop.interests.some((one) => maySpill(one, given))
    )
      return { ...judgement, isProvisional: true, finding: { kind: "spillover" } };
    return isKnown ? judgement : UNDECIDED;
  }
  const own = positions.find(({ interest }) => interest.id === trial.interest);
  return isVetoed && own !== undefined && looksBetter(draft, trial, own, rounds)
    ? { verdict: "better" }
    : judgement;
}

/** Enough for a proposal that cannot pass: a gain of one standard error, or any gain in a direction that has clearly helped before. */
function looksBetter(
  { state }: Draft,
  { changes }: Trial,
  { interest, effect }: Position,
  rounds: number,
): boolean {
  if (effect?.error == null) return false;
  const trends = trendsOf(state[TUNING], interest, valuesOf(changes, "baseValue"), valuesOf(changes));
  const isExpected = rounds >= CONFLICT.rounds && trends.every((trend) => trend === 1);
  return effect.gain > (isExpected ? GAIN_MIN / 4 : Math.max(GAIN_MIN, effect.error));
}

/** The verdict that an effect gives an interest for which the trial was not judged. A gain needs a trial of its own. */
export function verdictOfEffect(effect: { readonly gain: number; readonly error: number | null }): Verdict {
  if (effect.gain >= GAIN_MIN) return "not_sure";
  return isClearEffect(effect) ? "worse" : "no_gain";
}
