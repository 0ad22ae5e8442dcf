/**
 * Chooses the next step on the live variables of one objective. Each trial exposes real requests to its candidate, so the
 * search takes few and moderate steps, and rests when it has found worse values on both sides. It knows nothing of the system.
 */

import { createPrng } from "../../../engine/base/index.ts";
import { checkValue, type VariableValue, variableOf } from "../../mabeam/variables/index.ts";
import { contextAt, gainBetween, lossOf } from "../measure/index.ts";
import type { FeatureVariable, LiveStudy } from "../model/index.ts";
import {
  agreedValues,
  includesValues,
  isCurrent,
  isKnownHarm,
  type Observation,
  type Plan,
  type Sampler,
  studyOf,
  type Trial,
  TUNING,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { choicesOf, isNumeric, positionOf, suggest, valueNear } from "../search/index.ts";

/** The first step, as a share of a variable's range. */
const STEP = 0.25;
/**
 * The smallest gap to a tried value that is worth another trial, and the share of it that the trial covers. A short trial
 * misses the rare failures close to a broken constraint, so the search keeps its distance from one. A value that began
 * to end an overload was measured with the backlog that it inherited, so it may be far better than it looked.
 */
const REFINING = {
  plain: { gapMin: 0.16, share: 1 / 2 },
  towardsLimit: { gapMin: 0.22, share: 1 / 3 },
  towardsRecovery: { gapMin: 0.1, share: 2 / 3 },
} as const;
/** The share of the objective that a value must have gained on one that breaks a constraint, to count as a recovery. */
const RECOVERY = 0.5;
/** A share of the objective: a value that differs by less, and has not won or lost, makes no difference. */
const FLAT = 0.15;
/** A better value is proposed after at most so many further trials. */
const WINNERS_MAX = 4;
/** The sampler is asked while the study has fewer observations for each variable. */
const OBSERVATIONS_PER_VARIABLE = 6;

/** Values that look better by at least this share are tried again, up to so many trials in all. */
const RETRY = { gainMin: 0.04, trials: 3 } as const;

interface Search {
  readonly sampler: Sampler;
  readonly observations: readonly Observation[];
  readonly agreed: Values;
  /** The best values so far: the agreed ones, or a winner's. */
  readonly centre: Values;
  /** A constraint is broken, or the objective's target is missed and nothing has helped yet. That justifies larger steps. */
  readonly isUrgent: boolean;
  readonly study: LiveStudy;
}

/** Undefined while there is nothing to do, or the current values have not been measured under the present conditions. */
export function planLive(sampler: Sampler, study: LiveStudy, winners: readonly Trial[]): Plan | undefined {
  const { view } = sampler;
  const { observations } = studyOf(view[TUNING], study.id);
  const agreed = agreedValues(
    view,
    study.variables.map(({ spec }) => spec.name),
  );
  const at = (values: Values): Observation | undefined =>
    observations.find((one) => includesValues(one.values, values));
  const base = at(agreed);
  if (base === undefined) return undefined;
  const observed = (trial: Trial): Observation => at({ ...agreed, ...valuesOf(trial.changes) }) ?? base;
  const [best] = winners.toSorted(
    (a, b) =>
      (observed(a).excess ?? 0) - (observed(b).excess ?? 0) || observed(a).loss.mean - observed(b).loss.mean,
  );
  const isMissed = study.target !== null && base.loss.mean > lossOf(study.objective, study.target);
  const hasImproved = observations.some(({ verdict }) => verdict === "better");
  const centre = best === undefined ? agreed : { ...agreed, ...valuesOf(best.changes) };
  const search = {
    sampler,
    study,
    observations,
    agreed,
    centre,
    isUrgent: (isMissed && !hasImproved) || (base.excess ?? 0) > 0,
  };
  const variables = study.variables.filter(
    ({ spec, definition }) =>
      definition.trialEveryTasks !== 0 &&
      spec.writers?.includes("agent") !== false &&
      variableOf(view, spec.name)?.isFrozen === false,
  );
  const isNew = (values: Values): boolean =>
    at(values) === undefined &&
    !isKnownHarm(view, values) &&
    variables.every(({ spec, validate }) => checkValue(spec, values[spec.name], validate).ok);
  const firstOf = (points: readonly Values[]): Plan | undefined => {
    const values = points.find(isNew);
    return values && { tryValues: values };
  };
  const along = (variable: FeatureVariable, valuesFor: typeof neighbours): readonly Values[] =>
    valuesFor(search, variable).map((value) => ({ ...centre, [variable.spec.name]: value }));
  if (best !== undefined) {
    const moved = variables.filter(({ spec }) => centre[spec.name] !== agreed[spec.name]);
    return (
      (winners.length < WINNERS_MAX && firstOf(moved.flatMap((one) => along(one, neighbours)))) || {
        propose: best,
      }
    );
  }
  const isFree = (values: Values): boolean =>
    Object.keys(values).every(
      (name) => values[name] === agreed[name] || variables.some(({ spec }) => spec.name === name),
    );
  const again = search.isUrgent ? undefined : secondChances(search, base).find(isFree);
  if (again !== undefined) return { tryValues: again };
  const single = firstOf(variables.flatMap((one) => [...along(one, neighbours), ...along(one, refinements)]));
  const isStuck = !hasImproved && (search.isUrgent || study.target === null);
  return single ?? (isStuck ? firstOf(jointSteps(search, variables)) : undefined);
}

/**
 * Values that did not win their trial, but look better than the current ones do by now. A short trial often misses a queue
 * that is only beginning to grow.
 */
function secondChances(
  { sampler: { view }, study, agreed, observations }: Search,
  base: Observation,
): readonly Values[] {
  const trials = view[TUNING].trials.filter((one) => one.study === study.id && isCurrent(view, one));
  const triesOf = (values: Values): number =>
    trials.filter(({ changes }) => includesValues(values, { ...agreed, ...valuesOf(changes) })).length;
  return observations
    .filter(
      (one) =>
        one !== base &&
        (one.verdict === "not_sure" || one.verdict === "no_gain") &&
        (one.excess ?? 0) === 0 &&
        gainBetween(study.objective, base.loss, one.loss).gain >= RETRY.gainMin,
    )
    .toSorted((a, b) => a.loss.mean - b.loss.mean)
    .map(({ values }) => values)
    .filter((values) => triesOf(values) > 0 && triesOf(values) < RETRY.trials && !isKnownHarm(view, values));
}

/** The tried values of a number on one side of the centre, the nearest first. */
function triedBeside(
  { observations, centre, study }: Search,
  { spec }: FeatureVariable,
  side: number,
): readonly { readonly gap: number; readonly isFlat: boolean; readonly kind: keyof typeof REFINING }[] {
  const best = observations.find(({ values }) => includesValues(values, centre));
  if (!isNumeric(spec) || best === undefined) return [];
  const isFlat = ({ loss, verdict }: Observation): boolean =>
    (verdict === "no_gain" || verdict === "not_sure") &&
    Math.abs(gainBetween(study.objective, best.loss, loss).gain) < FLAT;
  const isRecovery = ({ loss, verdict }: Observation): boolean =>
    verdict === "better" &&
    observations.some(
      (other) => (other.excess ?? 0) > 0 && gainBetween(study.objective, other.loss, loss).gain > RECOVERY,
    );
  const kindOf = (one: Observation): keyof typeof REFINING =>
    isRecovery(one) ? "towardsRecovery" : (one.excess ?? 0) > 0 ? "towardsLimit" : "plain";
  const from = positionOf(spec, Number(centre[spec.name]));
  return observations
    .map((one) => ({
      gap: side * (positionOf(spec, Number(one.values[spec.name])) - from),
      isFlat: isFlat(one),
      kind: kindOf(one),
    }))
    .filter(({ gap }) => gap > 0)
    .sort((a, b) => a.gap - b.gap);
}

function valueBeside({ centre }: Search, { spec }: FeatureVariable, gap: number): readonly VariableValue[] {
  const from = Number(centre[spec.name]);
  return isNumeric(spec) ? [valueNear(spec, from, positionOf(spec, from) + gap)] : [];
}

/** One step to each side that has not been tried, towards the variable's last value first; and the other choices. */
function neighbours(search: Search, variable: FeatureVariable): readonly VariableValue[] {
  const { sampler, centre, isUrgent } = search;
  const { spec, candidates } = variable;
  const value = centre[spec.name] as VariableValue;
  if (candidates !== undefined) {
    const prng = createPrng(
      "candidates",
      spec.name,
      String(value),
      studyOf(sampler.view[TUNING], spec.name).epoch,
    );
    return candidates(value, { ...contextAt(sampler, centre), random: () => prng.nextUnit() });
  }
  if (!isNumeric(spec)) return choicesOf(spec);
  const earlier = variableOf(sampler.view, spec.name)?.history.at(-2)?.value;
  // While all is well, a value that has never had to change is probed with care.
  const step = isUrgent || earlier !== undefined || search.study.target === null ? STEP : STEP / 2;
  return (earlier !== undefined && earlier < value ? [-1, 1] : [1, -1]).flatMap((side) => {
    const tried = triedBeside(search, variable, side);
    // On a plateau only a longer step finds an effect.
    const goesOn = tried.length === 0 || (isUrgent && tried.every(({ isFlat }) => isFlat));
    return goesOn ? valueBeside(search, variable, side * ((tried.at(-1)?.gap ?? 0) + step)) : [];
  });
}

/** Part of the way to the nearest tried value on each side. On a plateau, coming closer to its edge would gain nothing. */
function refinements(search: Search, variable: FeatureVariable): readonly VariableValue[] {
  if (variable.candidates !== undefined) return [];
  const nearest = [1, -1].flatMap((side) =>
    triedBeside(search, variable, side)
      .slice(0, 1)
      .map((one) => ({ ...one, side })),
  );
  if (nearest.some(({ isFlat }) => isFlat)) return [];
  return nearest.flatMap(({ gap, side, kind }) => {
    const { gapMin, share } = REFINING[kind];
    return gap > gapMin ? valueBeside(search, variable, side * gap * share) : [];
  });
}

/** Where no variable helps alone: all numbers a step up, all a step down, and then the sampler's points. */
function jointSteps(search: Search, variables: readonly FeatureVariable[]): readonly Values[] {
  const { centre, observations, sampler } = search;
  const specs = variables
    .map(({ spec }) => spec)
    .filter((spec) => isNumeric(spec) || choicesOf(spec).length > 0);
  if (specs.length < 2) return [];
  const diagonals = [1, -1].map((side) => ({
    ...centre,
    ...Object.fromEntries(
      variables.flatMap((one) =>
        valueBeside(search, one, side * STEP).map((value) => [one.spec.name, value]),
      ),
    ),
  }));
  if (observations.length >= OBSERVATIONS_PER_VARIABLE * specs.length || !search.isUrgent) return diagonals;
  return [
    ...diagonals,
    { ...centre, ...suggest(specs, observations, createPrng("candidates", sampler.sampling.seed)) },
  ];
}
