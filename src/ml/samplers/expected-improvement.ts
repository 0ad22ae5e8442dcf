/**
 * Expected improvement (Jones, Schonlau and Welch 1998), as a logarithm: far from good points the plain value underflows and
 * cannot be optimised (Ament et al. 2023).
 */

import { ln, normalCdf, normalDensity } from "#beam/numeric/index.ts";
import type { Slope } from "./climb.ts";
import type { Expectation } from "./gaussian-process.ts";

/** For z below minus this value, a continued fraction replaces the sum, whose terms would cancel. */
const TAIL_FROM = 1;
const FRACTION_DEPTH = 60;

export function lnExpectedImprovement(least: number, expected: Expectation): Slope {
  const { mean, variance, meanSlope, varianceSlope } = expected;
  const deviation = Math.sqrt(variance);
  const { logarithm, byDeviation, byMean } = gainAt((least - mean) / deviation);
  const slope = meanSlope.map((rise, d) => {
    const widening = (varianceSlope[d] as number) / (2 * deviation);
    return (byDeviation * widening - byMean * rise) / deviation;
  });
  return { height: ln(deviation) + logarithm, slope };
}

/** Returns ln h, φ/h and Φ/h, where h(z) = φ(z) + z·Φ(z) for the standard normal distribution. */
function gainAt(z: number) {
  const density = normalDensity(z);
  if (z > -TAIL_FROM) {
    const below = normalCdf(z);
    const gain = density + z * below;
    return { logarithm: ln(gain), byDeviation: density / gain, byMean: below / gain };
  }
  // Φ(z)/φ(z) = 1/(x + c) with x = −z and c = 1/(x + 2/(x + 3/(x + …))) (Laplace).
  const x = -z;
  let rest = x;
  for (let n = FRACTION_DEPTH; n >= 2; n--) rest = x + n / rest;
  const c = 1 / rest;
  const lnDensity = -0.5 * x * x - 0.5 * ln(2 * Math.PI);
  return { logarithm: lnDensity + ln(c / (x + c)), byDeviation: (x + c) / c, byMean: 1 / c };
}
