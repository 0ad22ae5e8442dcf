/** The effect of a trial's candidate on every interest, and whether that is known well enough for a vote. */

import { attributableRounds, type Case, GAIN_MIN, lastingEffect, shownRounds } from "../judge/index.ts";
import {
  changeOnNodes,
  type Estimate,
  improvedBy,
  isLogarithmic,
  isSignificant,
  mergeAll,
  readingsIn,
  reversed,
  sampleIn,
  totalEffect,
  valueOfLoss,
} from "../measure/index.ts";
import { type Effect, type Effects, type Interest, type LiveStudy, TUNING_BUGS } from "../model/index.ts";
import { studySeenBy } from "./team.ts";

/** Smaller harm to the other nodes may be a drift of the conditions. */
const SPILLOVER_MIN = 0.1;
/** In standard errors. */
export const CLEAR_Z = 2.5;

function caseFor(given: Case, { goal, ...interest }: Interest): Case {
  // A plain setting has no study, and the judges read only its objective.
  return {
    ...given,
    study: studySeenBy({ ...interest, goal }, given.study ?? ({ objective: goal } as LiveStudy)),
  };
}

/** `total` replaces the estimate of the gain, where the trial's own judge has a better one. */
function effectOn(interest: Interest, trial: Case, total?: Estimate): Effect | undefined {
  const [{ goal }, given] = [interest, caseFor(trial, interest)];
  const attributable = attributableRounds(given);
  const direct = lastingEffect(given, attributable.length > 0 ? attributable : shownRounds(given));
  if (direct.trial.count === 0 || direct.control.count === 0) return undefined;
  const spillover = changeOnNodes(goal, given.before, readingsIn(direct.rounds, "control"));
  const isSpilling = -spillover.gain > SPILLOVER_MIN && isSignificant(reversed(spillover));
  const { gain, error } = total ?? (isSpilling ? totalEffect(direct, spillover, given.share) : direct);
  const usual = sampleIn(goal, given.before);
  const level = isSpilling || total !== undefined ? usual : mergeAll([usual, direct.control]);
  const hasRatio =
    isLogarithmic(goal) || [level, direct.trial].every(({ mean }) => mean * direct.control.mean > 0);
  return {
    gain,
    error,
    current: valueOfLoss(goal, level.mean),
    candidate: valueOfLoss(goal, (hasRatio ? improvedBy(goal, level, gain) : direct.trial).mean),
  };
}

/** `own` is the interest that the trial was judged for, with the effect on the whole cluster that its judge has found. */
export function effectsOf(
  interests: readonly Interest[],
  given: Case,
  own?: { readonly interest: Interest | undefined; readonly total: Estimate | undefined },
): Effects {
  const entries = interests.flatMap((one) => {
    const effect = effectOn(one, given, one === own?.interest ? own.total : undefined);
    if (effect !== undefined && !one.goal.isMaximized && given.hasDefect(TUNING_BUGS.subtractsGain))
      return [[one.id, { ...effect, candidate: effect.current * (1 - effect.gain) }] as const];
    return effect === undefined ? [] : [[one.id, effect] as const];
  });
  return Object.fromEntries(entries);
}

/** Whether the effect is beyond doubt, and large enough to matter. */
export function isClearEffect({ gain, error }: Estimate): boolean {
  return error !== null && Math.abs(gain) > Math.max(GAIN_MIN, CLEAR_Z * error);
}
