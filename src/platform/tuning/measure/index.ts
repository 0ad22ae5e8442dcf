/** Turns telemetry and calls of `measure` into samples and estimates. */

export { excessOverConstraints, loadDiffers, loadGoalOf, loadIn, missesIn, newest, typicalLevel } from "./assessment.ts";
export { type Losses, compareLosses, contextAt, costUsOf, measurePaired, sampleLosses } from "./call-measure.ts";
export { type Comparison, changeOnNodes, directEffect, evidenceIn, improvedBy, levelledByRatio, logGain, readingsIn, sampleIn, totalEffect } from "./effects.ts";
export { badShare, byNode, eventsIn, excessOverBudgets, hasMoreBad, isClearlyMissed, isMissed, isOverBudget, missesOnMostNodes, outcomesIn } from "./outcomes.ts";
export { CORRELATION, excessOf, gainBetween, isLogarithmic, lossOf, mergeAll, sampleOf, samplesBySide, samplesIn, valueOfLoss, withWindow } from "./samples.ts";
export { type Estimate, Z_95, isSignificant, reversed, testGain, withFewValues } from "./sequential.ts";
export { type SteadyState, longestUsIn, mayHideUnfinished, settledRounds, steadyState } from "./steady-state.ts";
export { NO_TOTAL, type Total, type Totals, ranOn, readingOf, tailIn, valueIn } from "./window-values.ts";
