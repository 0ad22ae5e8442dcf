/** Hyperparameter samplers, and benchmark functions with known optima. */

export { auto } from "./auto.ts";
export { checkSpace } from "./check-space.ts";
export { OBJECTIVES } from "./functions.ts";
export type { Standing } from "./gates.ts";
export {
  beatsChance,
  GATE_SEEDS,
  isAsGood,
  isCentred,
  matchesTheBest,
  measuredTrials,
  standingOf,
} from "./gates.ts";
export { expectAt, processOf } from "./gaussian-process.ts";
export { importancesOf } from "./importances.ts";
export type { Objective } from "./objective.ts";
export type { OptunaFigures } from "./optuna-figures.ts";
export { OPTUNA } from "./optuna-figures.ts";
export type { Sampler } from "./sampler.ts";
export { SAMPLERS } from "./samplers.ts";
export type { Found } from "./search.ts";
export { search, suggestAfter } from "./search.ts";
export type { Parameter, Point, Space } from "./space.ts";
export { pointAt } from "./space.ts";
export { tpe } from "./tpe.ts";
export type { Place, Trial, TrialState } from "./trial.ts";
export { byMerit, isTold } from "./trial.ts";
