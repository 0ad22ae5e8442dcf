/** Wald's sequential probability ratio test on a normally distributed estimate: "no effect" against "this effect". */

import { ln } from "./ln.ts";

/** Positive where the estimate favours the effect. `variance` is that of the estimate. */
export function logLikelihoodRatio(effect: number, estimate: number, variance: number): number {
  return (effect * (estimate - effect / 2)) / variance;
}

/**
 * The test ends with "effect" at `upper` and with "no effect" at `lower`. `alpha` is the chance to find an effect that is
 * not there, and `beta` the chance to miss one.
 */
export function waldBounds(alpha: number, beta: number): { readonly upper: number; readonly lower: number } {
  return { upper: ln((1 - beta) / alpha), lower: ln(beta / (1 - alpha)) };
}
