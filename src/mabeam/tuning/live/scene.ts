/** A live study as one agent sees it when it plans: the evidence of this epoch, in the metric that the agent searches for. */

import { hasMoved, interestStateOf, isJudgedFor, limitOf, studySeenBy } from "../interests/index.ts";
import { lossOf } from "../measure/index.ts";
import { areSameValues } from "../memory/index.ts";
import {
  agreedValues,
  type Interest,
  includesValues,
  type LiveStudy,
  type Memory,
  type Observation,
  type Sampler,
  studyOf,
  type Trial,
  TUNING,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { verdictOfEffect } from "./judge-interests.ts";

export interface Scene {
  readonly sampler: Sampler;
  readonly study: LiveStudy;
  readonly memory: Memory;
  readonly agreed: Values;
  readonly observations: readonly Observation[];
  /** The study's ended search trials, and those of them in this epoch. */
  readonly history: readonly Trial[];
  readonly trials: readonly Trial[];
  /** The interest that it searches for. Absent in a run without interests, and while the agreed values do harm. */
  readonly speaker?: {
    readonly interest: Interest;
    readonly hasLimit: boolean;
    readonly isPastLimit: boolean;
    /** The variables are not its own, so it only follows up gains that others' trials have shown. */
    readonly isGuest: boolean;
  };
}

export function observationAt({ observations }: Scene, values: Values): Observation | undefined {
  return observations.find((one) => includesValues(one.values, values));
}

export function pointOf({ agreed }: Pick<Scene, "agreed">, { from, changes }: Trial): Values {
  return { ...agreed, ...from, ...valuesOf(changes) };
}

export function sceneOf(sampler: Sampler, study: LiveStudy): Scene | undefined {
  const { view } = sampler;
  const { memory, observations, epoch } = studyOf(view[TUNING], study.id);
  const agreed = agreedValues(
    view,
    study.variables.map(({ spec }) => spec.name),
  );
  if (memory === undefined || !areSameValues(memory.values, agreed)) return undefined;
  const history = view[TUNING].trials.filter((one) => one.study === study.id && one.purpose === "search");
  return {
    ...{ sampler, study, agreed, observations, history, memory },
    trials: history.filter((one) => one.epoch === epoch),
  };
}

/** The interest's level at each tried point. Effects are chained from the first trial on, so that a drift cancels out. */
function levelsIn(
  scene: Scene,
  { id }: Interest,
): readonly { readonly values: Values; readonly level: number }[] {
  const levels: { values: Values; level: number }[] = [];
  const known = (point: Values): number | undefined =>
    levels.findLast(({ values }) => areSameValues(values, point))?.level;
  for (const trial of scene.trials) {
    const [effect, from] = [trial.effects?.[id], trial.from];
    if (effect === undefined || from === undefined) continue;
    const base = known(from) ?? effect.current;
    const level = base * effect.current > 0 ? (base * effect.candidate) / effect.current : effect.candidate;
    levels.push({ values: from, level: base }, { values: pointOf(scene, trial), level });
  }
  return levels;
}

function asJudgedBy(trial: Trial, interest: Interest, isOwn: boolean): Trial {
  const effect = trial.effects?.[interest.id];
  if (effect === undefined) return isOwn ? trial : { ...trial, verdict: "no_data" };
  const { current, candidate } = effect;
  const gain = hasMoved(trial, interest) ? effect.gain : 0;
  const verdict =
    isOwn || trial.verdict === "harmful" ? trial.verdict : gain < 0 ? "worse" : verdictOfEffect(effect);
  return { ...trial, verdict, pooled: { current, candidate, gain, margin: null } };
}

/** The same study for one interest. Every trial has measured it, but only its own trials can win for it. */
export function sceneFor(interest: Interest, scene: Scene): Scene {
  const { loop, view } = scene.sampler;
  const study = studySeenBy(interest, scene.study);
  const isOwn = (trial: Trial): boolean => isJudgedFor(loop, interest, trial);
  const history = scene.history.map((one) => asJudgedBy(one, interest, isOwn(one)));
  const inEpoch = history.filter(({ number }) => scene.trials.some((one) => one.number === number));
  const levels = levelsIn(scene, interest);
  const observations = scene.observations.flatMap((one): readonly Observation[] => {
    const last = inEpoch.findLast((trial) => areSameValues(pointOf(scene, trial), one.values));
    const own = study === scene.study ? one.verdict : last?.verdict;
    const verdict = last?.vote === "undecided" ? "not_sure" : own;
    const level = levels.findLast(({ values }) => areSameValues(values, one.values))?.level;
    if (study === scene.study) return [{ ...one, ...(verdict && { verdict }) }];
    if (level === undefined) return [];
    return [
      {
        ...one,
        loss: { count: 1, mean: lossOf(study.objective, level), squares: 0 },
        verdict: verdict ?? "no_gain",
      },
    ];
  });
  const speaker = {
    interest,
    isGuest: !interest.studies.includes(study.id),
    hasLimit: limitOf(view[TUNING], interest) !== null,
    isPastLimit: interestStateOf(view[TUNING]).pastLimit.includes(interest.id),
  };
  return { ...scene, study, history, observations, speaker, trials: inEpoch.filter(isOwn) };
}
