/** What the search needs to know of a scene: which variables are worth a trial, what was found around a point, and what is still open. */

import { createPrng } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { VariableValue } from "../../variables/index.ts";
import { excessOverLimit, interestStateOf, limitOf, trendsOf } from "../interests/index.ts";
import { GAIN_MIN } from "../judge/index.ts";
import { contextAt, levelOf, listRequestSlos, logGain, lossOf, lossOfLevel } from "../measure/index.ts";
import {
  areSameValues,
  changedValues,
  failuresNow,
  isAllowed,
  isAtOrBeyond,
  isFree,
  listLooseValues,
  RECENT_US,
  valuesBeforeRecent,
} from "../memory/index.ts";
import {
  type FeatureVariable,
  type Interest,
  includesValues,
  type Observation,
  studyOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
  type Values,
  valuesOf,
} from "../model/index.ts";
import {
  choicesOf,
  type Dimension,
  isNumeric,
  type Landscape,
  type Probe,
  positionOf,
} from "../search/index.ts";
import { observationAt, pointOf, type Scene } from "./scene.ts";
import { sharesResource } from "./verdicts.ts";

/** The loss up to which a point is flat: if its trial found no difference, and in any case. */
const FLAT = { undecided: 0.1, any: 0.03 } as const;
/** Candidates whose excess differs by less are ranked by their objective. */
export const EXCESS_ALIKE = 0.03;
/** The least gain that is worth a third trial of a point. */
const WORTH_RISK = 0.15;
/** As shares of a variable's range: a small step, and how far from the proven values it may end. Rounding needs the difference. */
const SMALL_STEP = { length: 0.13, radius: 0.15 } as const;
/** A variable rests so long after so many trials without any effect: of cautious steps, and of full ones. */
const INERT = { restUs: 600_000_000, cautious: 2, full: 4 } as const;

function isInert(scene: Scene, name: string, isCautious: boolean): boolean {
  const { history, trials, sampler, speaker } = scene;
  const own = history.filter(({ changes }) => changes.length === 1 && changes[0]?.variable === name);
  // A large gain that noise has left uncertain is no evidence that the variable does nothing.
  const isFlat = ({ verdict, pooled, effects }: Trial): boolean =>
    (verdict === "no_gain" || verdict === "not_sure") &&
    Math.abs(pooled?.gain ?? 1) < FLAT.undecided &&
    (effects?.[speaker?.interest.id ?? ""]?.gain ?? 0) < WORTH_RISK;
  // An interest that is past its limit gives a variable up only on precise evidence.
  const isPrecise = ({ effects }: Trial): boolean =>
    !speaker?.isPastLimit || (effects?.[speaker.interest.id]?.error ?? 1) < GAIN_MIN;
  const flat = own.filter((one) => isFlat(one) && isPrecise(one) && (isCautious || !trials.includes(one)));
  const hasEffect = own.some(
    ({ verdict, finding, pooled }) =>
      verdict === "better" ||
      (verdict === "worse" && finding === undefined) ||
      (speaker !== undefined && (pooled?.gain ?? 0) > 0),
  );
  const hasWonJointly = history.some(
    ({ verdict, changes }) => verdict === "better" && changes.some(({ variable }) => variable === name),
  );
  return (
    !hasEffect &&
    !hasWonJointly &&
    flat.length >= (isCautious ? INERT.cautious : INERT.full) &&
    sampler.sampling.nowUs - (flat.at(-1)?.endedUs ?? 0) < INERT.restUs
  );
}

/**
 * The variables in the order in which they are searched. An interest past its limit takes those last that it has tried in vain
 * in earlier epochs, because a load that keeps changing would never let its search reach the others.
 */
function inSearchOrder(scene: Scene, variables: readonly FeatureVariable[]): readonly FeatureVariable[] {
  const { speaker, history, trials, agreed } = scene;
  if (!speaker?.isPastLimit) return variables;
  const losers = history.filter(
    (one) =>
      one.interest === speaker.interest.id &&
      (one.verdict === "worse" || one.verdict === "no_gain") &&
      !trials.includes(one) &&
      areSameValues(one.from ?? {}, agreed),
  );
  const lossesOf = ({ spec }: FeatureVariable): number =>
    losers.filter(({ changes }) => spec.name in valuesOf(changes)).length;
  return variables.toSorted((a, b) => lossesOf(a) - lossesOf(b));
}

function dimensionOf(scene: Scene, centre: Values, { spec, candidates }: FeatureVariable): Dimension {
  const value = centre[spec.name] as VariableValue;
  const prng = createPrng(
    "candidates",
    spec.name,
    String(value),
    studyOf(scene.sampler.view[TUNING], scene.study.id).epoch,
  );
  const listed = candidates?.(value, { ...contextAt(scene.sampler, centre), random: () => prng.nextUnit() });
  return {
    spec,
    choices: listed ?? (isNumeric(spec) ? undefined : choicesOf(spec)),
    isExplored: scene.observations.some(({ values }) => values[spec.name] !== value),
  };
}

/** Whether the vote on a point stands. A limit outranks every refusal but a veto. */
function isRefused({ speaker }: Scene, { refusal }: Observation): boolean {
  return speaker?.isPastLimit === true ? refusal === "veto" : refusal !== undefined;
}

/** Whether a tried point is within the limit of the interest that searches. */
export function isWithinLimit({ speaker, study, sampler }: Scene, point: Observation | undefined): boolean {
  if (speaker === undefined || point === undefined) return false;
  const limit = limitOf(sampler.view[TUNING], speaker.interest);
  return excessOverLimit(speaker.interest, limit, levelOf(study.objective, point.loss)) <= 0;
}

/** Whether the point's trial was inconclusive, or its refusal has been overtaken by a limit that it would restore. */
function isUndecided(scene: Scene, { values }: Probe): boolean {
  const point = observationAt(scene, values);
  if (point?.refusal === undefined) return point?.verdict === "not_sure" || point?.verdict === "no_gain";
  return scene.speaker?.isPastLimit === true && isWithinLimit(scene, point);
}

/** Whether the point lost its trial against earlier values, and is better than those that the team has moved to since. */
function isPassedOver(scene: Scene, { values, gain }: Probe): boolean {
  const { verdict, refusal } = observationAt(scene, values) ?? {};
  return (
    scene.speaker !== undefined && verdict === "worse" && refusal === undefined && (gain ?? 0) >= 2 * GAIN_MIN
  );
}

/** Whether the point has won, but another winner was proposed. The two have never been compared over the same seconds. */
function isRunnerUp(scene: Scene, { values, kind }: Probe): boolean {
  const { verdict, refusal } = observationAt(scene, values) ?? {};
  // Without interests the best winner is proposed, so a runner-up matters only once that has been rolled back.
  const isFallback =
    failuresNow(scene.memory).some((one) => one.kind === "rollback") &&
    !sharesResource(scene.sampler.view[TUNING], Object.keys(changedValues(values, scene.agreed)));
  return (
    (scene.speaker !== undefined || isFallback) &&
    verdict === "better" &&
    refusal === undefined &&
    kind === "flat"
  );
}

/** Whether the move is known to take an interest further past its limit. That is allowed only on the way to the speaker's own. */
export function deepensExcess(scene: Scene, centre: Values, values: Values): boolean {
  const { loop, view } = scene.sampler;
  const { pastLimit } = interestStateOf(view[TUNING]);
  const trendsFor = (interest: Interest): readonly number[] =>
    trendsOf(view[TUNING], interest, centre, values);
  if (scene.speaker?.isPastLimit && trendsFor(scene.speaker.interest).every((trend) => trend === 1))
    return false;
  return loop.interests.some((one) => pastLimit.includes(one.id) && trendsFor(one).includes(-1));
}

/** An interest that has passed its limit restarts the search. The vetoes from just before still hold for everyone else. */
function repeatsVeto({ sampler, study, history, speaker }: Scene, values: Values): boolean {
  const { cause, epoch } = studyOf(sampler.view[TUNING], study.id);
  if (cause !== "limit" || speaker?.isPastLimit !== false) return false;
  return history.some(
    ({ changes, stakes, ...trial }) =>
      trial.epoch === epoch - 1 &&
      stakes?.priority === "veto" &&
      isAtOrBeyond({ values: valuesOf(changes), from: valuesOf(changes, "baseValue") }, values),
  );
}

/** A point that was tried beside earlier values differs in several variables by accident, and is no move of its own. */
function isOneMove(scene: Scene, centre: Values, values: Values): boolean {
  const { length } = Object.keys(changedValues(values, centre));
  return (
    length === 1 ||
    scene.history.some((one) => one.changes.length === length && areSameValues(pointOf(scene, one), values))
  );
}

/** How many trials an inconclusive point may get. A small gain is easily lost in noise, so a known trend counts as a hint too. */
function triesAllowed(scene: Scene, centre: Values, { values, gain }: Probe): number {
  const { speaker } = scene;
  if (
    speaker !== undefined &&
    trendsOf(scene.sampler.view[TUNING], speaker.interest, centre, values).every((trend) => trend === 1)
  )
    return 3;
  if ((gain ?? 0) < GAIN_MIN) return 0;
  return Number(gain) >= WORTH_RISK ? 3 : 2;
}

function probesAround(scene: Scene, centre: Values): readonly Probe[] {
  const own = observationAt(scene, centre);
  const measured = scene.observations.flatMap((one): readonly Probe[] => {
    if (own === undefined || one === own) return [];
    const { gain } = logGain(scene.study.objective, own.loss, one.loss);
    const isInconclusive = one.verdict === "no_gain" || one.verdict === "not_sure";
    if (gain > 0 && isRefused(scene, one))
      return [
        {
          values: one.values,
          gain,
          kind: "wall",
          isRefused: true,
          ...(one.refusal === "veto" && { isVetoed: true }),
        },
      ];
    const isWall = (one.excess ?? 0) > (own.excess ?? 0) * (1 + EXCESS_ALIKE);
    // A repair was measured with the backlog that it inherited, so it may be far better than it looked.
    // A candidate that gives up its share of a resource is stopped for its own nodes' loss, before the others' gain shows.
    const isSelfless =
      gain < 0 && sharesResource(scene.sampler.view[TUNING], Object.keys(changedValues(one.values, centre)));
    if (isWall && (one.verdict === "better" || isSelfless))
      return [{ values: one.values, gain: null, kind: "wall" }];
    return [
      {
        values: one.values,
        gain,
        kind: isWall ? "wall" : -gain < (isInconclusive ? FLAT.undecided : FLAT.any) ? "flat" : "worse",
      },
    ];
  });
  const failed = failuresNow(scene.memory).map(
    ({ values }): Probe => ({ values: { ...centre, ...values }, gain: null, kind: "wall" }),
  );
  return [...measured, ...failed];
}

/** Whether the agreed values miss an SLO or break a constraint. Repairing that is every agent's business. */
export function needsRepair(scene: Scene): boolean {
  const { memory, agreed } = scene;
  const isBeyond = scene.study.constraints.length > 0 && (observationAt(scene, agreed)?.excess ?? 0) > 0;
  return memory.misses.slos.length > 0 || memory.breached.length > 0 || isBeyond;
}

/** Whether the search serves an SLO, a constraint or a limit, and not only a gain. */
export function isUrgent(scene: Scene): boolean {
  return needsRepair(scene) || scene.speaker?.isPastLimit === true;
}

/** Small steps protect requests, and let the guard see their harm coming. So they apply only where the pulses count requests. */
function takesSmallSteps(scene: Scene): boolean {
  const { study, sampler } = scene;
  // At a peak that the controller has answered, there is little room on either side, so a limit has to wait for small steps too.
  const isAtPeak = studyOf(sampler.view[TUNING], study.id).control !== undefined;
  const mayHurry = isAtPeak ? needsRepair(scene) : isUrgent(scene);
  return study.load !== null && listRequestSlos(sampler.loop).length > 0 && !mayHurry;
}

/** Whether each number is near its value before the recent changes, or near a tried point that made no difference. */
function isSmallStep(scene: Scene, values: Values): boolean {
  const { study, memory, agreed, sampler } = scene;
  const proven = valuesBeforeRecent(listLooseValues(memory), sampler.sampling.nowUs) ?? agreed;
  const flat = scene.observations.filter(({ verdict, excess }) => !excess && verdict === "no_gain");
  return study.variables.every(({ spec, candidates }) => {
    if (!isNumeric(spec) || candidates !== undefined) return true;
    const to = Number(values[spec.name]);
    const back = Number(memory.withdrawn?.[spec.name]);
    if ((to - Number(proven[spec.name])) * (back - to) >= 0) return true;
    return [proven, ...flat.map((one) => one.values)].some((point) => {
      const from = Number(point[spec.name]);
      const isNeighbour = spec.type === "integer" && Math.abs(to - from) <= 1;
      return isNeighbour || Math.abs(positionOf(spec, to) - positionOf(spec, from)) <= SMALL_STEP.radius;
    });
  });
}

/** Whether the values take away capacity that the controller has just added against a backlog. */
function undoesMove({ sampler, study, agreed }: Scene, values: Values): boolean {
  const { control } = studyOf(sampler.view[TUNING], study.id);
  if (control?.cause !== "backlog" || sampler.sampling.nowUs - control.movedUs > RECENT_US) return false;
  return control.sign * (Number(values[control.variable]) - Number(agreed[control.variable])) < 0;
}

export function mayTry(scene: Scene, values: Values): boolean {
  const isNear = !takesSmallSteps(scene) || (isSmallStep(scene, values) && !undoesMove(scene, values));
  return isNear && isAllowed(scene.sampler.view, scene.study, scene.memory, values);
}

export function landscapeAround(scene: Scene, winner: Trial | undefined): Landscape {
  const { study, memory, agreed, trials, speaker } = scene;
  const centre = winner === undefined ? agreed : pointOf(scene, winner);
  const own = observationAt(scene, centre);
  const won =
    winner ??
    trials.findLast((one) => one.verdict === "better" && includesValues(agreed, valuesOf(one.changes)));
  const isTargetMet =
    study.target !== null &&
    own !== undefined &&
    lossOfLevel(study.objective, own.loss) <= lossOf(study.objective, study.target) &&
    (own.excess ?? 0) === 0;
  const isCautious =
    speaker?.hasLimit === true
      ? !speaker.isPastLimit || won !== undefined
      : study.target !== null && (isTargetMet || won !== undefined);
  const probes = probesAround(scene, centre);
  const triesOf = (values: Values): number =>
    sumBy(
      trials.filter((one) => areSameValues(pointOf(scene, one), values)),
      ({ vote }) => (vote === "undecided" ? 0.5 : 1),
    );
  const searched = study.variables
    .filter((one) => isFree(scene.sampler.view, one))
    .filter(
      ({ spec }) =>
        (memory.misses.isSevere && won === undefined) ||
        !isInert(scene, spec.name, isCautious || speaker?.hasLimit === true),
    );
  const movesSearched = (values: Values): boolean =>
    searched.some(({ spec }) => values[spec.name] !== centre[spec.name]);
  // A repair outranks the limits.
  const keepsLimits = (values: Values): boolean =>
    speaker === undefined || !deepensExcess(scene, centre, values);
  return {
    dimensions: inSearchOrder(scene, searched).map((one) => dimensionOf(scene, centre, one)),
    centre,
    previous: won && { ...centre, ...valuesOf(won.changes, "baseValue") },
    ...(scene.sampler.hasDefect?.(TUNING_BUGS.forgetsDirection) && { previous: undefined }),
    probes,
    retries: probes
      .filter(
        (one) =>
          one.kind !== "wall" &&
          (isUndecided(scene, one) ||
            isPassedOver(scene, one) ||
            (winner === undefined && isRunnerUp(scene, one))) &&
          triesOf(one.values) < triesAllowed(scene, centre, one),
      )
      .map(({ values }) => values)
      .filter(
        (values) => speaker === undefined || (movesSearched(values) && isOneMove(scene, centre, values)),
      )
      .filter((values) => mayTry(scene, values) && keepsLimits(values)),
    isCautious,
    stepMax: takesSmallSteps(scene) ? SMALL_STEP.length : 1,
    isOpen: (values) =>
      observationAt(scene, values) === undefined &&
      triesOf(values) < 3 &&
      mayTry(scene, values) &&
      !repeatsVeto(scene, values) &&
      keepsLimits(values),
  };
}
