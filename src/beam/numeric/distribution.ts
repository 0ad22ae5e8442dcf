/**
 * Probability distributions as plain data, sampled by inverse transform: the quantile function of a uniform number in (0,
 * 1).
 *
 * Every sample therefore consumes two words of its stream and is monotone in the uniform number, so two runs that differ in
 * one parameter stay paired (common random numbers).
 *
 * Latencies are usually `shifted_exponential` (propagation delay plus queueing) or `lognormal` (a long tail).
 */

import { assert, unreachable } from "../base/index.ts";
import { exp } from "./exp.ts";
import { ln } from "./ln.ts";
import { normalQuantile } from "./normal.ts";
import { nextOpenUnit, openUnitOf, type UniformSource } from "./uniform.ts";

/**
 * A distribution over the real numbers; the unit is the caller's. `shifted_exponential` is `shift` plus an exponential
 * with mean `mean`. `lognormal` is e to a normal with mean ln(median) and standard deviation `sigma`.
 */
export type Distribution =
  | { readonly kind: "constant"; readonly value: number }
  | { readonly kind: "uniform"; readonly low: number; readonly high: number }
  | { readonly kind: "exponential"; readonly mean: number }
  | { readonly kind: "shifted_exponential"; readonly shift: number; readonly mean: number }
  | { readonly kind: "normal"; readonly mean: number; readonly deviation: number }
  | { readonly kind: "lognormal"; readonly median: number; readonly sigma: number };

/** The value below which a share `p` of the distribution lies, 0 < p < 1. */
export function quantileOf(distribution: Distribution, p: number): number {
  assert(p > 0 && p < 1, "probability of a quantile lies strictly between 0 and 1");
  switch (distribution.kind) {
    case "constant":
      return distribution.value;
    case "uniform":
      return distribution.low + p * (distribution.high - distribution.low);
    case "exponential":
      return -distribution.mean * ln(1 - p);
    case "shifted_exponential":
      return distribution.shift - distribution.mean * ln(1 - p);
    case "normal":
      return distribution.mean + distribution.deviation * normalQuantile(p);
    case "lognormal":
      return distribution.median * exp(distribution.sigma * normalQuantile(p));
    default:
      return unreachable(distribution);
  }
}

/** The expected value. */
export function meanOf(distribution: Distribution): number {
  switch (distribution.kind) {
    case "constant":
      return distribution.value;
    case "uniform":
      return distribution.low + (distribution.high - distribution.low) / 2;
    case "exponential":
      return distribution.mean;
    case "shifted_exponential":
      return distribution.shift + distribution.mean;
    case "normal":
      return distribution.mean;
    case "lognormal":
      return distribution.median * exp(distribution.sigma * distribution.sigma * 0.5);
    default:
      return unreachable(distribution);
  }
}

/** One sample. Draws two words, also for `constant`, so that changing the kind shifts no later draw. */
export function sample(distribution: Distribution, source: UniformSource): number {
  return quantileOf(distribution, nextOpenUnit(source));
}

/** One sample as a whole, non-negative number of microseconds (rounded; negative samples become 0; at most 2⁵³−1). */
export function sampleDurationUs(distribution: Distribution, source: UniformSource): number {
  const high = source.nextUint32();
  const low = source.nextUint32();
  if (distribution.kind === "shifted_exponential") {
    // Fast path, since this is drawn for every remote message: a rough value rounds the same unless it is close to a half.
    const { shift, mean } = distribution;
    const roughUs = shift - mean * roughLn(~high);
    const wholeUs = (roughUs + 0.5) | 0;
    if (wholeUs > 0 && Math.abs(roughUs - wholeUs) < 0.4999 - mean * ROUGH_LN_ERROR) return wholeUs;
  }
  const durationUs = Math.round(quantileOf(distribution, openUnitOf(high, low)));
  return Math.min(Math.max(durationUs, 0), Number.MAX_SAFE_INTEGER);
}

// A fast approximate logarithm for callers that round the result and fall back to `ln` only when the error could change the
// rounding (Ziv, "Fast evaluation of elementary mathematical functions with correctly rounded last bit", 1991).
//
// Method: the top eight fraction bits select a table centre c, and ln(c·(1 + r)) ≈ ln c + r − r²/2 with |r| ≤ 2⁻⁹.

/** Upper bound on the distance of the result from the logarithm of any number within 2⁻³² of the argument. */
export const ROUGH_LN_ERROR = 1e-7;

/** Two entries per centre: its logarithm, and its reciprocal times 2⁻³². */
const TABLE = Float64Array.from({ length: 512 }, (_, i) => {
  const centre = (256.5 + (i >> 1)) / 512;
  return i % 2 === 0 ? ln(centre) : 1 / 0x1_0000_0000 / centre;
});

/** ln(word / 2³²) for an unsigned 32-bit word. NaN if that ratio is below 2⁻⁸, where too few significant bits remain. */
export function roughLn(word: number): number {
  const zeros = Math.clz32(word);
  const leading = (word << zeros) >>> 0;
  const at = (leading >>> 22) & 510;
  const r = leading * (TABLE[at + 1] as number) - 1;
  return zeros > 7 ? Number.NaN : (TABLE[at] as number) - zeros * Math.LN2 + r - 0.5 * r * r;
}
