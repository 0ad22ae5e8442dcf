/** Turns telemetry and calls of `measure` into samples and estimates. */

export {
  compareLosses,
  contextAt,
  costUsOf,
  type Losses,
  measurePaired,
  sampleLosses,
} from "./call-measure.ts";
export {
  CORRELATION,
  excessOf,
  gainBetween,
  isLogarithmic,
  lossOf,
  mergeAll,
  sampleOf,
  samplesBySide,
  samplesIn,
  valueOfLoss,
  withWindow,
} from "./samples.ts";
export { type Estimate, isSignificant, reversed, testGain, withFewValues, Z_95 } from "./sequential.ts";
export { NO_TOTAL, ranOn, type Total, type Totals, valueIn } from "./window-values.ts";
