/** The candidates that agents try while an SLO is missed. */

import { GAIN_MIN } from "../judge/index.ts";
import { logGain } from "../measure/index.ts";
import { areSameValues, changedValues, followsRise, isAtOrBeyond } from "../memory/index.ts";
import { type Sample, TUNING, type Values, valuesOf } from "../model/index.ts";
import { type Dimension, rescuePoints } from "../search/index.ts";
import { EXCESS_ALIKE, landscapeAround, mayTry } from "./landscape.ts";
import { observationAt, pointOf, type Scene } from "./scene.ts";
import { sharesResource } from "./verdicts.ts";

/** The most candidates that run at once. */
const ARMS_MAX = 4;
/** A runner-up is tried again if it had less than this share of the agreed values' excess. */
const RUNNER_UP_SHARE = 0.75;

/** How many wide trials have changed the variable since the miss began. */
function rescueTrialsOf({ history, memory }: Scene, { spec }: Dimension): number {
  return history.filter(
    ({ isWide, endedUs, changes }) =>
      isWide && (endedUs ?? 0) > memory.missedUs && spec.name in valuesOf(changes),
  ).length;
}

/** The least tried variables come first, so that one which cannot help does not hold up the others. */
function inRescueOrder(scene: Scene, dimensions: readonly Dimension[]): readonly Dimension[] {
  return dimensions.toSorted((a, b) => rescueTrialsOf(scene, a) - rescueTrialsOf(scene, b));
}

/** Whether a rescue has left an overload as it was, and has not reached every variable. Waiting would not end that miss. */
export function needsNextWave(scene: Scene): boolean {
  const { memory } = scene;
  if (!memory.misses.isSevere || !followsRise(memory) || isShared(scene)) return false;
  const counts = landscapeAround(scene, undefined).dimensions.map((one) => rescueTrialsOf(scene, one));
  return counts.includes(0) && counts.some((count) => count > 0);
}

/** Values from the whole range, on all nodes but one. */
export function rescue(scene: Scene): readonly Values[] {
  const landscape = landscapeAround(scene, undefined);
  const all = rescuePoints({ ...landscape, dimensions: inRescueOrder(scene, landscape.dimensions) });
  const distinct = all.filter((one, at) => all.findIndex((other) => areSameValues(one, other)) === at);
  return distinct.slice(0, Math.min(ARMS_MAX, scene.sampler.loop.nodes - 1));
}

/** Candidates that share a resource cannot be told apart while they run at once. */
export function isShared({ study, sampler }: Scene): boolean {
  return study.variables.every(({ spec }) => sharesResource(sampler.view[TUNING], [spec.name]));
}

/**
 * While a repair has left an SLO missed: another winner of this epoch that did better on the SLOs than the agreed values do.
 * In a severe miss a better objective is enough, because the winner's bad events may have come from the backlog that it inherited.
 * A candidate also counts if it met the SLOs in a wide trial, where one node had too few requests to prove that.
 */
export function runnerUp(scene: Scene): Values | undefined {
  const { memory, observations, trials, agreed } = scene;
  const { excess: own = 0, loss: level } = observationAt(scene, agreed) ?? {};
  const hasGain = (loss: Sample): boolean =>
    memory.misses.isSevere &&
    level !== undefined &&
    logGain(scene.study.objective, level, loss).gain > 2 * GAIN_MIN;
  const isFresh = (values: Values): boolean =>
    trials.filter((one) => areSameValues(pointOf(scene, one), values)).length < 2;
  const wasWide = (values: Values): boolean =>
    trials.some((one) => one.isWide && areSameValues(pointOf(scene, one), values));
  return observations
    .filter(
      ({ verdict, excess = 0, values, loss }) =>
        memory.misses.slos.length > 0 &&
        (verdict === "better"
          ? excess < RUNNER_UP_SHARE * own || hasGain(loss)
          : verdict !== "harmful" && own > 0 && excess === 0 && wasWide(values)) &&
        isFresh(values) &&
        mayTry(scene, values),
    )
    .toSorted((a, b) => (a.excess ?? 0) - (b.excess ?? 0) || a.loss.mean - b.loss.mean)[0]?.values;
}

/** While a severe miss goes on: the candidates of a wide trial that were never measured, because their nodes were lost. */
export function unmeasuredArms(scene: Scene): readonly Values[] {
  return (scene.memory.misses.isSevere ? scene.trials : [])
    .filter(({ isWide, verdict }) => isWide && (verdict === "no_data" || verdict === "cancelled"))
    .map((one) => pointOf(scene, one))
    .filter((one) => !isBeyondWorse(scene, one));
}

/** Whether a point on the way to these values has done clearly worse than the agreed ones, and no better on the SLOs. */
function isBeyondWorse(scene: Scene, point: Values): boolean {
  const own = observationAt(scene, scene.agreed);
  return scene.observations.some(
    ({ values, loss, excess = 0 }) =>
      own !== undefined &&
      excess >= (own.excess ?? 0) - EXCESS_ALIKE &&
      logGain(scene.study.objective, loss, own.loss).gain > 2 * GAIN_MIN &&
      isAtOrBeyond({ values: changedValues(values, scene.agreed), from: scene.agreed }, point),
  );
}
