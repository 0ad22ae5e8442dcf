/** Candidates that an interest takes from what earlier trials did to all interests, beside those of its own pattern search. */

import { ln, sumBy } from "../../../engine/numeric/index.ts";
import type { FloatSpec, IntegerSpec } from "../../mabeam/variables/index.ts";
import { hasMoved, interestStateOf, isOpposing, limitOf, positionsOf } from "../interests/index.ts";
import { areSameValues, isFree } from "../memory/index.ts";
import {
  type Interest,
  includesValues,
  isSameChange,
  studyOf,
  type Trial,
  TUNING,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { isNumeric, positionOf, tradeOffSteps } from "../search/index.ts";
import { isPeakLoad, mayTry } from "./landscape.ts";
import { observationAt, pointOf, type Scene } from "./scene.ts";

/** After so many joint trials from the same values, a linear model is taken not to fit. */
const JOINT_TRIALS_MAX = 3;

/** An unopposed gain in any interest's trial, whose vote a change of conditions has prevented. It is tried again before anything new. */
export function interruptedGain({ speaker, history, agreed, sampler }: Scene): Values | undefined {
  if (speaker === undefined) return undefined;
  const isSuperseded = ({ number, changes }: Trial): boolean =>
    history.some((one) => one.number > number && one.effects && isSameChange(one.changes, changes));
  const { interest } = speaker;
  const isGain = (one: Trial): boolean =>
    one.interest === interest.id
      ? one.verdict === "better"
      : one.interest !== undefined && hasMoved(one, interest) && Number(one.pooled?.gain) > 0;
  const won = history.findLast(
    (one) =>
      isGain(one) &&
      one.proposal === null &&
      includesValues(agreed, valuesOf(one.changes, "baseValue")) &&
      !isSuperseded(one) &&
      !positionsOf(sampler.loop, sampler.view[TUNING], one, one.effects ?? {}).some(isOpposing),
  );
  return won && { ...agreed, ...valuesOf(won.changes) };
}

/** Whether a change of conditions has ended a search of the interest after a win, and before any of its winners was proposed. */
export function hasLostWinner({ speaker, history, study, sampler }: Scene): boolean {
  const { epoch } = studyOf(sampler.view[TUNING], study.id);
  const wins = history.filter(
    (one) => one.epoch < epoch && one.verdict === "better" && one.interest === speaker?.interest.id,
  );
  return wins.some((won) => !wins.some((one) => one.epoch === won.epoch && one.proposal !== null));
}

/** The least-squares slope of the interest's gain over a variable's range, from the trials that moved only this variable. */
function slopeOf(trials: readonly Trial[], interest: Interest, spec: FloatSpec | IntegerSpec): number {
  const steps = trials.flatMap((trial) => {
    const [change, other] = trial.changes;
    if (change?.variable !== spec.name || other !== undefined) return [];
    return {
      move: positionOf(spec, Number(change.value)) - positionOf(spec, Number(change.baseValue)),
      gain: hasMoved(trial, interest) ? (trial.effects?.[interest.id]?.gain ?? 0) : 0,
    };
  });
  return sumBy(steps, ({ move, gain }) => move * gain) / (sumBy(steps, ({ move }) => move * move) || 1);
}

/** The logarithm of the factor by which the agreed values are past the limit; undefined if there is no such factor. */
function excessOf(scene: Scene, trials: readonly Trial[], interest: Interest): number | undefined {
  const levels = trials.flatMap((one) => {
    const { current = [], candidate = [] } = one.effects?.[interest.id] ?? {};
    if (areSameValues(one.from ?? {}, scene.agreed)) return current;
    return areSameValues(pointOf(scene, one), scene.agreed) ? candidate : [];
  });
  const [level, limit] = [levels.at(-1) ?? 0, limitOf(scene.sampler.view[TUNING], interest) ?? 0];
  return level > 0 && limit > 0 ? (interest.goal.isMaximized ? -1 : 1) * ln(level / limit) : undefined;
}

/** For an interest past its limit whose steps were vetoed: a step that gives up some of one variable to get more of another. */
export function tradeOff(scene: Scene): Values | undefined {
  const { speaker, study, sampler, agreed } = scene;
  const { loop, view } = sampler;
  if (!speaker?.isPastLimit || isPeakLoad(scene)) return undefined;
  const { epoch } = studyOf(view[TUNING], study.id);
  const trials = scene.history.filter((one) => one.epoch === epoch && one.effects && !one.isWide);
  const isVetoed = (name: string): boolean =>
    trials.some(({ changes, stakes }) => stakes?.priority === "veto" && name in valuesOf(changes));
  const specs = study.variables
    .filter((one) => isFree(view, one) && one.candidates === undefined)
    .flatMap(({ spec }) => (isNumeric(spec) ? [spec] : []))
    .filter((spec) => loop.interests.some((one) => slopeOf(trials, one, spec) !== 0));
  const isBlocked = specs.every((one) => isVetoed(one.name) || slopeOf(trials, speaker.interest, one) === 0);
  const jointTrials = scene.trials.filter(
    ({ changes, from = {} }) => changes.length > 1 && areSameValues(from, agreed),
  );
  if (!isBlocked || jointTrials.length >= JOINT_TRIALS_MAX) return undefined;
  if (excessOf(scene, trials, speaker.interest) === undefined) return undefined;
  const { pastLimit } = interestStateOf(view[TUNING]);
  const limits = loop.interests
    .filter(({ id }) => id === speaker.interest.id || !pastLimit.includes(id))
    .flatMap((one) => {
      const excess = excessOf(scene, trials, one);
      const slopes = Object.fromEntries(specs.map((spec) => [spec.name, slopeOf(trials, one, spec)]));
      return excess === undefined ? [] : { excess, slopes };
    });
  return tradeOffSteps(specs, agreed, limits).find(
    (values) =>
      mayTry(scene, values) &&
      observationAt(scene, values) === undefined &&
      !scene.trials.some((one) => areSameValues(pointOf(scene, one), values)),
  );
}
