/**
 * An agent's next step on a live study. In order: repair a missed SLO, bring an interest back within its
 * limit, and only then look for a gain.
 */

import { ln, sumBy } from "#beam/numeric/index.ts";
import type { FloatSpec, IntegerSpec } from "../../variables/index.ts";
import {
  crossesLimit,
  excessOverLimit,
  findInterest,
  hasMoved,
  interestOf,
  interestStateOf,
  isOpposing,
  limitOf,
  outcomeOf,
  positionsOf,
} from "../interests/index.ts";
import { areSameValues, isFree } from "../memory/index.ts";
import {
  type Interest,
  includesValues,
  isSameChange,
  LASTED_US,
  type LiveStudy,
  type Plan,
  type Sampler,
  studyOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
  type Values,
  valuesOf,
  winnersOf,
} from "../model/index.ts";
import { furtherPoint, isNumeric, nextPoint, positionOf, tradeOffSteps } from "../search/index.ts";
import { clusterPlan, DRAIN_US } from "./cluster-plan.ts";
import {
  deepensExcess,
  EXCESS_ALIKE,
  isUrgent,
  isWithinLimit,
  landscapeAround,
  mayTry,
  needsRepair,
} from "./landscape.ts";
import { isShared, needsNextWave, rescue, runnerUp, unmeasuredArms } from "./repair-steps.ts";
import { observationAt, pointOf, type Scene, sceneFor, sceneOf } from "./scene.ts";
import { isSearchPaused } from "./study-memory.ts";

/** A winner is proposed after at most so many further trials. */
const FURTHER_TRIALS_MAX = 3;
const WINNER_WAIT_US = 10_000_000;
/** A winner that leaves its interest past the limit waits for at most so many further trials. */
const RESTORING_TRIALS_MAX = 8;

/** A repair of an SLO comes first, and only then a gain in the objective. */
function bestOf(scene: Scene, all: readonly Trial[]): Trial | undefined {
  const hasRepair = all.some(({ finding }) => finding?.kind === "slo");
  const repairs = hasRepair ? all.filter(({ finding, isWide }) => finding?.kind === "slo" || isWide) : all;
  const scored = repairs.map((trial) => {
    const { excess = 0, loss } = observationAt(scene, pointOf(scene, trial)) ?? {};
    return { trial, excess, loss: loss?.mean ?? 0 };
  });
  const least = Math.min(...scored.map(({ excess }) => excess));
  const alike = scored.filter(({ excess }) => excess <= (least === 0 ? 0 : least + EXCESS_ALIKE));
  // A load that has just risen may go on rising. A wave has its farthest values first, and those leave the most room.
  const isRising = hasRepair && scene.memory.misses.followsLoad;
  return (isRising ? alike : alike.toSorted((a, b) => a.loss - b.loss))[0]?.trial;
}

/** Whether another interest's trial has shown a clear gain at this point, which no trial of the agent's own has tested yet. */
function isShownGain(scene: Scene, values: Values): boolean {
  const isAt = (trial: Trial): boolean => areSameValues(pointOf(scene, trial), values);
  return (
    scene.speaker !== undefined &&
    !scene.trials.some(isAt) &&
    (scene.history.findLast(isAt)?.pooled?.gain ?? 0) > 0
  );
}

/** The search for a gain pauses after an undo or a move of the controller, and while it has cost more than tuning has saved. */
function isGainOnHold(scene: Scene): boolean {
  const { memory, sampler, study } = scene;
  const { nowUs } = sampler.sampling;
  const { lastMove } = studyOf(sampler.view[TUNING], study.id);
  const isHeld = nowUs < memory.holdUntilUs && !memory.misses.isSevere;
  const isDraining =
    lastMove !== undefined && Math.abs(nowUs - lastMove.atUs) < LASTED_US && !needsRepair(scene);
  return isHeld || isDraining || (memory.balance < 0 && !isUrgent(scene));
}

/** The values to try next; several only while an SLO is missed on most nodes. */
function candidatesIn(scene: Scene): readonly Values[] {
  const { memory, sampler, trials } = scene;
  const isRescue =
    memory.misses.isSevere &&
    !isShared(scene) &&
    !trials.some(({ verdict, proposal }) => verdict === "better" && proposal !== null);
  const arms =
    isRescue || (sampler.hasDefect?.(TUNING_BUGS.alwaysWide) && memory.baseline !== null)
      ? rescue(scene)
      : [];
  if (arms.length > 0) return arms;
  if (memory.baseline === null || isGainOnHold(scene)) return [];
  if (sampler.hasDefect?.(TUNING_BUGS.repeatsLosers) && trials[0]) return [pointOf(scene, trials[0])];
  const landscape = landscapeAround(scene, undefined);
  const lead =
    runnerUp(scene) ??
    unmeasuredArms(scene).find(landscape.isOpen) ??
    landscape.retries.find((one) => isShownGain(scene, one));
  if (lead !== undefined) return [lead];
  const interrupted = interruptedGain(scene);
  if (interrupted !== undefined && landscape.isOpen(interrupted)) return [interrupted];
  if (scene.speaker?.isGuest && !scene.speaker.isPastLimit && landscape.previous === undefined)
    return landscape.retries.slice(0, 1);
  // An interest that is past its limit looks further before it measures again a step that falls short.
  const retries = landscape.retries.filter(
    (one) => !scene.speaker?.isPastLimit || isWithinLimit(scene, observationAt(scene, one)),
  );
  // A repair may take an interest further past its limit, but tries that last. An overload may reverse the known trends.
  const isOverload = memory.misses.isSevere && memory.misses.followsLoad;
  const isOpen = (one: Values): boolean =>
    landscape.isOpen(one) && (isOverload || !deepensExcess(scene, scene.agreed, one));
  const next = tradeOff(scene) ?? nextPoint({ ...landscape, retries, isOpen }) ?? nextPoint(landscape);
  return next === undefined ? [] : [next];
}

/** The next trial after a win, before the best winner is proposed; undefined if that is to be proposed now. */
function pointAfterWin(scene: Scene, winners: readonly Trial[], best: Trial): Values | undefined {
  const { memory, trials, study, sampler, speaker } = scene;
  if (best.finding?.kind === "slo" && sampler.hasDefect?.(TUNING_BUGS.delaysCure))
    return nextPoint(landscapeAround(scene, best));
  const isRepair =
    memory.misses.slos.length > 0 || best.finding?.kind === "slo" || best.decidedBy !== undefined;
  const first = winners[0] as Trial;
  const further = trials.filter(({ number }) => number > first.number).length;
  const positions = positionsOf(sampler.loop, sampler.view[TUNING], best, best.effects ?? {});
  const isOpposed = positions.some(isOpposing);
  if (speaker?.isPastLimit === true) {
    const own = positions.find(({ interest }) => interest === speaker.interest);
    const isShort =
      own?.effect !== undefined && excessOverLimit(own.interest, own.limit, own.effect.candidate) > 0;
    const isVetoed = positions.some(crossesLimit);
    // One vote on a value within the limit is quicker than a vote and a probation for each step.
    if (!isShort || !isOpposed || isVetoed || further >= RESTORING_TRIALS_MAX) return undefined;
    // Conditions that have discarded one search's winners may change again before the next search ends.
    if (hasLostWinner(scene)) return undefined;
    const landscape = landscapeAround(scene, best);
    return furtherPoint(landscape) ?? nextPoint(landscape);
  }
  // Slow trials would keep a known gain waiting, and a load that keeps changing would discard it.
  const isSlow =
    Math.max(memory.settleUs, study.settleUs) + sampler.sampling.nowUs - (first.startedUs ?? 0) >
    WINNER_WAIT_US;
  const { cause, sinceUs } = studyOf(sampler.view[TUNING], study.id);
  const isRestless =
    (cause === "load" || cause === "level") && sampler.sampling.nowUs - sinceUs < 2 * WINNER_WAIT_US;
  // A further trial would disturb all nodes, and leave the probation no past to compare with.
  const hasSpillover = best.finding?.kind === "spillover";
  const mayWait =
    !isRepair && !hasSpillover && !isOpposed && !isSlow && !isRestless && further < FURTHER_TRIALS_MAX;
  return mayWait ? furtherPoint(landscapeAround(scene, best)) : undefined;
}

function planIn(scene: Scene, winners: readonly Trial[]): Plan | undefined {
  const { sampler, study, speaker } = scene;
  const { epoch } = studyOf(sampler.view[TUNING], study.id);
  const common = { epoch, ...(speaker && { interest: speaker.interest.id }) };
  const best = bestOf(scene, winners);
  if (best !== undefined) {
    const next = pointAfterWin(scene, winners, best);
    return next === undefined ? { propose: best } : { tryValues: next, ...common };
  }
  const [first, ...further] = candidatesIn(scene);
  return first && { tryValues: first, further, ...common };
}

/** Whether another study has a gain for the interest that is known already, which comes before looking for one here. */
function hasGainElsewhere({ sampler, study }: Scene, interest: Interest): boolean {
  const guested = sampler.loop.studies.filter((one) => one !== study && !interest.studies.includes(one.id));
  return (
    interest.studies.includes(study.id) &&
    guested.some((other) => {
      const scene = sceneOf(sampler, other);
      return scene !== undefined && !needsRepair(scene) && candidatesIn(sceneFor(interest, scene)).length > 0;
    })
  );
}

/** Whether another's trial has shown a gain for the interest that costs nobody anything. It may make room for one that is past its limit. */
function hasFreeGain(scene: Scene): boolean {
  const { loop, view } = scene.sampler;
  const [values] = candidatesIn(scene);
  if (values === undefined || !isShownGain(scene, values)) return false;
  const shown = scene.history.findLast((one) => areSameValues(pointOf(scene, one), values)) as Trial;
  return !positionsOf(loop, view[TUNING], shown, shown.effects ?? {}).some(isOpposing);
}

/** The agent plans for its own interest. It leaves the turn to one that has a winner waiting, or is past its limit. */
function planForInterest(scene: Scene, winners: readonly Trial[]): Plan | undefined {
  const { loop, view, sampling } = scene.sampler;
  const own = interestOf(loop, view[TUNING], sampling.agent);
  if (own === undefined) return undefined;
  const { pastLimit } = interestStateOf(view[TUNING]);
  const ownWinners = winners.filter(({ interest }) => interest === own.id);
  // A winner of another study would expire while this one searches.
  const isAnyWaiting = winnersOf(view, sampling.nowUs).some(({ source }) => source === "live");
  if (ownWinners.length === 0 && (isAnyWaiting || hasGainElsewhere(scene, own))) return undefined;
  // Interests that are past their limits take turns.
  const mustWait =
    ownWinners.length === 0 &&
    (!pastLimit.includes(own.id) || scene.history.at(-1)?.interest === own.id) &&
    pastLimit.some((id) => {
      const other = findInterest(loop, id);
      const hasSpeaker = scene.sampler.team?.some((agent) => interestOf(loop, view[TUNING], agent) === other);
      return (
        other !== own &&
        other?.studies.includes(scene.study.id) &&
        hasSpeaker &&
        planIn(sceneFor(other, scene), []) !== undefined
      );
    });
  const ownScene = sceneFor(own, scene);
  return mustWait && !hasFreeGain(ownScene) ? undefined : planIn(ownScene, ownWinners);
}

export function planLive(sampler: Sampler, study: LiveStudy, winners: readonly Trial[]): Plan | undefined {
  const scene = sceneOf(sampler, study);
  const { loop, view, sampling } = sampler;
  if (scene === undefined || isSearchPaused(view, study, sampling.nowUs)) return undefined;
  // A wave tries four values in the time that a trial on all nodes needs for one.
  const isWaveDue = sampling.nowUs - scene.memory.missedUs < DRAIN_US && needsNextWave(scene);
  const onAllNodes = !isWaveDue && clusterPlan({ view, study, memory: scene.memory, nowUs: sampling.nowUs });
  if (onAllNodes) {
    const best = bestOf(scene, winners);
    if (best !== undefined) return { propose: best };
    return onAllNodes === "rest"
      ? undefined
      : { tryValues: onAllNodes, epoch: studyOf(view[TUNING], study.id).epoch };
  }
  if (loop.interests.length === 0) return planIn(scene, winners);
  const repairs = winners.filter((one) => one.interest === undefined || outcomeOf(one) !== "neutral");
  const repair = repairs.length > 0 || needsRepair(scene) ? planIn(scene, repairs) : undefined;
  return repair ?? (scene.memory.misses.isSevere ? undefined : planForInterest(scene, winners));
}

// Candidates that an interest takes from what earlier trials did to all interests, beside those of its own pattern search.

/** After so many joint trials from the same values, a linear model is taken not to fit. */
const JOINT_TRIALS_MAX = 3;

/** An unopposed gain in any interest's trial, whose vote a change of conditions has prevented. It is tried again before anything new. */
function interruptedGain({ speaker, history, agreed, sampler }: Scene): Values | undefined {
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
function hasLostWinner({ speaker, history, study, sampler }: Scene): boolean {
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
function tradeOff(scene: Scene): Values | undefined {
  const { speaker, study, sampler, agreed } = scene;
  const { loop, view } = sampler;
  if (!speaker?.isPastLimit) return undefined;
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
