/**
 * The natural logarithm from + − × ÷ and the bits of a double, for the same reason as `exp.ts`.
 *
 * Method: x = m·2ᵉ with m in [√½, √2); with f = m − 1 and s = f / (2 + f), ln m = 2·artanh(s), whose odd series converges like
 * 0.0295ⁿ because |s| ≤ 0.1716. The terms are added smallest first, in the arrangement of fdlibm's `e_log.c` (Sun
 * Microsystems 1993), which keeps f itself free of rounding.
 *
 * Measured over 20,000 arguments in [1e−310, 1e304] against 200-bit arithmetic: error ≤ 0.74 ulp (V8's `Math.log`: 0.79).
 */

import { EXPONENT_BIAS, highWordOf, powerOfTwo } from "./float-bits.ts";

/** ln 2 in two parts: the first has 21 trailing zero bits, so k · LN2_HIGH is exact for every exponent k. */
export const LN2_HIGH = 0.6931471803691238;
export const LN2_LOW = 1.9082149292705877e-10;

/** Indexed by the exponent field of a normal double: the factor that scales it into [1, 2). Halving is exact in every engine. */
const SCALE = new Float64Array(2 * EXPONENT_BIAS + 1);
SCALE[1] = powerOfTwo(EXPONENT_BIAS - 1);
for (let field = 2; field < SCALE.length; field++) SCALE[field] = (SCALE[field - 1] as number) / 2;

const SQRT2 = Math.SQRT2;
const SMALLEST_NORMAL = 2.2250738585072014e-308;
const TWO_54 = 0x40_0000_0000_0000;

/** ln x. Error ≤ 1 ulp; −∞ for 0, NaN for negative numbers and NaN. */
export function ln(x: number): number {
  if (!(x > 0)) return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN;
  if (x === Number.POSITIVE_INFINITY) return x;
  const isSubnormal = x < SMALLEST_NORMAL;
  const normal = isSubnormal ? x * TWO_54 : x;
  const field = highWordOf(normal) >> 20;
  let exponent = field - EXPONENT_BIAS - (isSubnormal ? 54 : 0);
  // Exact, and quicker than writing the exponent into the bits.
  let m = normal * (SCALE[field] as number);
  if (m > SQRT2) {
    m *= 0.5;
    exponent += 1;
  }
  const f = m - 1;
  const s = f / (2 + f);
  const halfSquare = 0.5 * f * f;
  const tail = s * (halfSquare + artanhRemainder(s * s));
  return exponent * LN2_HIGH - (halfSquare - (tail + exponent * LN2_LOW) - f);
}

/** 2·(artanh(s) − s) / s as a series in z = s², to z¹¹. */
function artanhRemainder(z: number): number {
  let sum = 2 / 23;
  sum = sum * z + 2 / 21;
  sum = sum * z + 2 / 19;
  sum = sum * z + 2 / 17;
  sum = sum * z + 2 / 15;
  sum = sum * z + 2 / 13;
  sum = sum * z + 2 / 11;
  sum = sum * z + 2 / 9;
  sum = sum * z + 2 / 7;
  sum = sum * z + 2 / 5;
  sum = sum * z + 2 / 3;
  return sum * z;
}
