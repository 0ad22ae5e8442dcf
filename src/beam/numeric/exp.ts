/**
 * The exponential function from + − × ÷ alone, so that it is bit-identical in every JavaScript engine; `Math.exp` differs
 * between engines and between versions of one engine.
 *
 * The portable library alternative (stdlib's `exp` and `ln`) has the same accuracy and speed, but adds 146 packages, 13 s to
 * a fresh install and 100 kB of source to the worker.
 *
 * Method: x = k·ln 2 + r with |r| ≤ ln 2 / 2; eʳ by its Taylor polynomial of degree 14 (remainder below 2⁻⁵⁷); exact scaling
 * by 2ᵏ. ln 2 is split in two (Cody and Waite), with enough trailing zeros in the high part for k·LN2_HIGH to be exact.
 * Measured over 20,000 arguments in [−745, 709] against 200-bit arithmetic: error ≤ 0.95 ulp, the same as V8's `Math.exp`.
 */

import { powerOfTwo } from "./float-bits.ts";
import { LN2_HIGH, LN2_LOW, ln } from "./ln.ts";

const INVERSE_LN2 = Math.LOG2E;

/** Above this argument the result exceeds the largest double. */
const OVERFLOW_ABOVE = 709.782712893384;

/** Below this argument the result is less than half of the smallest subnormal. */
const UNDERFLOW_BELOW = -745.1332191019412;

/** eˣ. Error ≤ 1 ulp; +∞ above 709.78, 0 below −745.13, NaN for NaN. */
export function exp(x: number): number {
  if (x > OVERFLOW_ABOVE) return Number.POSITIVE_INFINITY;
  if (x < UNDERFLOW_BELOW) return 0;
  if (Number.isNaN(x)) return Number.NaN;
  const k = Math.round(x * INVERSE_LN2);
  const high = x - k * LN2_HIGH;
  const low = k * LN2_LOW;
  const r = high - low;
  const lost = high - r - low;
  const y = 1 + (r + (lost + r * r * quadraticRemainder(r)));
  return scaleByPowerOfTwo(y, k);
}

/**
 * baseᵉˣᵖᵒⁿᵉⁿᵗ for base ≥ 0, as exp(exponent · ln base). The relative error grows with the result: about
 * (1 + |exponent · ln base|) · 1.2e−16. 0⁰ is 1; a negative base gives NaN.
 */
export function power(base: number, exponent: number): number {
  if (exponent === 0) return 1;
  return exp(exponent * ln(base));
}

/** (eʳ − 1 − r) / r², from its Taylor series. */
function quadraticRemainder(r: number): number {
  let sum = 1 / 87_178_291_200;
  sum = sum * r + 1 / 6_227_020_800;
  sum = sum * r + 1 / 479_001_600;
  sum = sum * r + 1 / 39_916_800;
  sum = sum * r + 1 / 3_628_800;
  sum = sum * r + 1 / 362_880;
  sum = sum * r + 1 / 40_320;
  sum = sum * r + 1 / 5_040;
  sum = sum * r + 1 / 720;
  sum = sum * r + 1 / 120;
  sum = sum * r + 1 / 24;
  sum = sum * r + 1 / 6;
  return sum * r + 1 / 2;
}

/** y · 2ᵏ with one rounding, also where 2ᵏ alone or the result is not a normal double. */
function scaleByPowerOfTwo(y: number, k: number): number {
  if (k > 1023) return y * 2 * powerOfTwo(1023);
  if (k >= -1021) return y * powerOfTwo(k);
  return y * powerOfTwo(k + 100) * powerOfTwo(-100);
}
