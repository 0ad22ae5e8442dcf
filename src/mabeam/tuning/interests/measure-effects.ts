/** The effect of a trial's candidate on every interest, and whether that is known well enough for a vote. */

import { varianceOf } from "#beam/numeric/index.ts";
import {
  attributableRounds,
  type Case,
  GAIN_MIN,
  type LastingEffect,
  lastingEffect,
  shownRounds,
} from "../judge/index.ts";
import {
  changeOnNodes,
  type Estimate,
  improvedBy,
  isLogarithmic,
  levelOf,
  mergeAll,
  quantileGain,
  readingsIn,
  sampleIn,
  settledRounds,
  totalEffect,
  withPrior,
} from "../measure/index.ts";
import { type Effect, type Effects, type Interest, type LiveStudy, TUNING_BUGS } from "../model/index.ts";
import { studySeenBy } from "./team.ts";

/** Smaller harm to the other nodes may be a drift of the conditions. */
const SPILLOVER_MIN = 0.1;
const UNSTEADY_FACTOR = 4;
/** The size from which an effect counts as clear, in standard errors. */
export const CLEAR_Z = 2.5;

function caseFor(given: Case, { goal, ...interest }: Interest): Case {
  // A plain setting has no study, and the judges read only its objective.
  return {
    ...given,
    study: studySeenBy({ ...interest, goal }, given.study ?? ({ objective: goal } as LiveStudy)),
  };
}

function directEffectOn(given: Case): LastingEffect {
  const attributable = attributableRounds(given);
  const effect = lastingEffect(given, attributable.length > 0 ? attributable : shownRounds(given));
  // A correction for how the nodes differed before must not be all that speaks for the effect's direction.
  return effect.gain * effect.rawGain < 0 && effect.error !== null
    ? { ...effect, error: Math.max(effect.error, Math.abs(effect.gain - effect.rawGain)) }
    : effect;
}

/** The change on the other nodes since before the trial, if it is clear and large. */
function driftIn({ goal }: Interest, { before }: Case, { rounds }: LastingEffect): Estimate | undefined {
  const change = changeOnNodes(goal, before, readingsIn(rounds, "control"));
  return Math.abs(change.gain) > SPILLOVER_MIN && isClearEffect(change) ? change : undefined;
}

/** Whether the interest has got worse on the other nodes. Only the windows after the lease can tell if the candidate is the cause. */
export function maySpill(interest: Interest, trial: Case): boolean {
  const given = caseFor(trial, interest);
  return (driftIn(interest, given, directEffectOn(given))?.gain ?? 0) < 0;
}

/** An unclear effect is pooled with what earlier trials suggest, so that repeating a trial cannot hide a loss. A clear disagreement is not pooled. */
function pooledWith(prior: Estimate | undefined, own: Estimate): Estimate {
  if (prior?.error == null || own.error === null || isClearEffect(own)) return own;
  const doubt = CLEAR_Z * Math.sqrt(prior.error * prior.error + own.error * own.error);
  return Math.abs(own.gain - prior.gain) > doubt ? own : withPrior(own, prior);
}

/**
 * The windows' quantiles give the more precise gain, but overlook a rare tail. The merged quantile decides where it clearly
 * shows more, and an effect whose direction the two dispute counts as unknown.
 */
function reconciled(ofWindows: Estimate, merged: Estimate): Estimate {
  const { gain, error } = ofWindows;
  if (error === null) return ofWindows;
  const isDisputed = gain * merged.gain < 0;
  if (isClearEffect(merged) && (isDisputed || Math.abs(merged.gain) > 2 * Math.abs(gain))) return merged;
  return isDisputed ? { gain: 0, error: Math.max(error, Math.abs(gain)) } : ofWindows;
}

/** `total` replaces the estimate of the gain, where the trial's own judge has a better one. */
function effectOn(interest: Interest, trial: Case, total?: Estimate): Effect | undefined {
  const [{ goal }, given] = [interest, caseFor(trial, interest)];
  const direct = directEffectOn(given);
  if (direct.trial.count === 0 || direct.control.count === 0) return undefined;
  const drift = driftIn(interest, given, direct);
  const recovered = readingsIn(settledRounds(given.after, given.settleUs, 0), "control");
  const sinceAfter = changeOnNodes(goal, recovered, readingsIn(direct.rounds, "control"));
  const isSpilling = drift !== undefined && drift.gain < 0 && sinceAfter.gain < drift.gain / 2;
  const { gain, error } =
    total ??
    (isSpilling ? totalEffect(direct, drift, given.share) : pooledWith(given.priorFor?.(interest), direct));
  const usual = sampleIn(goal, given.before);
  // Windows from before the trial steady the level, unless they reach back into other conditions.
  const isUnsteady = drift !== undefined || varianceOf(usual) > UNSTEADY_FACTOR * varianceOf(direct.control);
  const isDisturbed = usual.count > 0 && (isSpilling || total !== undefined);
  const level = isDisturbed ? usual : isUnsteady ? direct.control : mergeAll([usual, direct.control]);
  const hasRatio =
    isLogarithmic(goal) || [level, direct.trial].every(({ mean }) => mean * direct.control.mean > 0);
  const merged = isDisturbed ? undefined : quantileGain(goal, level, direct.trial);
  return {
    ...(merged === undefined ? { gain, error } : reconciled({ gain, error }, merged)),
    current: levelOf(goal, level),
    candidate: levelOf(goal, hasRatio && merged === undefined ? improvedBy(goal, level, gain) : direct.trial),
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
