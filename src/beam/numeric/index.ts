/** Entry point of `numeric`: mathematics that is bit-identical in every JavaScript engine. */

export {
  choleskyFactor,
  inverseOf,
  solveLowerInPlace,
  solveUpperInPlace,
  timesLower,
} from "./cholesky.ts";
export { meanInterval, meanIntervalOfMoments, studentT975 } from "./confidence.ts";
export { dot, euclideanNorm, interpolate, isBounded, isSameVector } from "./dense.ts";
export type { Distribution } from "./distribution.ts";
export { meanOf, quantileOf, sample, sampleDurationUs } from "./distribution.ts";
export { exp, power } from "./exp.ts";
export type { Histogram } from "./histogram.ts";
export {
  barsOf,
  EMPTY_HISTOGRAM,
  isPowerOfTwo,
  meanOfHistogram,
  mergeHistograms,
  quantileOfHistogram,
  recordValue,
  subtractHistogram,
} from "./histogram.ts";
export { ln } from "./ln.ts";
export {
  addToMoments,
  deviationOf,
  EMPTY_MOMENTS,
  mergeMoments,
  momentsOf,
  varianceOf,
} from "./moments.ts";
export { normalCdf, normalDensity, normalQuantile } from "./normal.ts";
export { lowerMedian, median, quantileOfSorted, quantiles, sortedCopy } from "./order-statistics.ts";
export { backlogAfter, lossShare, meanWaitUs } from "./queueing.ts";
export { rankTestP } from "./rank-test.ts";
export { logLikelihoodRatio, waldBounds } from "./sequential-test.ts";
export { mean, sum, sumBy } from "./sum.ts";
export { cos, sin } from "./trigonometry.ts";
export type { UniformSource } from "./uniform.ts";
export { nextIndex, nextOpenUnit, shuffledIndices } from "./uniform.ts";
