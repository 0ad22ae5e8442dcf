/** Turns telemetry and calls of `measure` into samples and estimates. */

export {
  excessOverConstraints,
  type Load,
  loadDiffers,
  loadGoalOf,
  loadIn,
  loadOnSameNodes,
  missesIn,
  newest,
  typicalLevel,
} from "./assessment.ts";
export { type BreachRounds, findBreaches, type TalliedRound } from "./breaches.ts";
export {
  compareLosses,
  contextAt,
  costUsOf,
  type Losses,
  measurePaired,
  sampleLosses,
} from "./call-measure.ts";
export {
  type Comparison,
  changeOnNodes,
  directEffect,
  evidenceIn,
  improvedBy,
  levelledByRatio,
  logGain,
  readingsIn,
  sampleIn,
  samplesBySide,
  totalEffect,
  typicalGainP,
} from "./effects.ts";
export {
  badShare,
  budgetZ,
  byNode,
  eventsIn,
  excessOverBudgets,
  hasMoreBad,
  isClearlyMissed,
  isMissed,
  isOverBudget,
  missesOnMostNodes,
  outcomesIn,
} from "./outcomes.ts";
export {
  type AgedPulse,
  countBad,
  type Flow,
  findBacklog,
  hasRisen,
  isAnyNodeLate,
  isLosing,
  isStalled,
  listRequestSlos,
  newestPulses,
  poolPulses,
  type Usual,
} from "./pulses.ts";
export {
  CORRELATION,
  compacted,
  excessOf,
  gainBetween,
  isLogarithmic,
  levelOf,
  lossOf,
  lossOfLevel,
  mergeAll,
  quantileGain,
  sampleOf,
  samplesOverTime,
  valueOfLoss,
} from "./samples.ts";
export {
  type Estimate,
  isSignificant,
  reversed,
  testGain,
  withFewValues,
  withPrior,
  Z_95,
} from "./sequential.ts";
export {
  longestUsIn,
  mayHideUnfinished,
  type SteadyState,
  settledRounds,
  steadyState,
} from "./steady-state.ts";
export { levelOfTallies, mergeTallies, type Tally, tallyIn } from "./tallies.ts";
export {
  histogramsIn,
  NO_TOTAL,
  ranOn,
  readingOf,
  type Total,
  type Totals,
  tailIn,
  valueIn,
} from "./window-values.ts";
