/**
 * Wald's sequential probability ratio test, truncated, of "the canary's error equals the stable version's" against "it is
 * higher by `EFFECT_SIZE`". Errors are compared by Cohen's h, the difference of 2·arcsin √p, whose variance is 1/n at any
 * error rate. The test therefore needs no estimate of the stable version's rate, and as many answers at every rate.
 */

import { logLikelihoodRatio, waldBounds } from "#beam/numeric/index.ts";

interface Errors {
  readonly scored: number;
  readonly errorSum: number;
}

interface Samples {
  readonly stable: Errors;
  readonly canary: Errors;
}

/** That of 10% against 5%, and also of 28% against 20% or 4% against 1%. */
const EFFECT_SIZE = 0.19;
/** The nominal chances to roll back an equal model and to promote a worse one. Truncation adds to both. */
const [ALPHA, BETA] = [0.005, 0.04];
const { upper: WORSE_BOUND, lower: NO_WORSE_BOUND } = waldBounds(ALPHA, BETA);
/** Above 0, because a false rollback is held to a lower chance than a false promotion. */
const FINAL_BOUND = 0.5;

/** With so many scored answers the test ends. Reports come in batches, so this leaves room below 1,000. */
export const SCORED_MAX = { canary: 800, stable: 500 } as const;

export function isTruncated({ stable, canary }: Samples): boolean {
  return canary.scored >= SCORED_MAX.canary && stable.scored >= SCORED_MAX.stable;
}

/** For samples that are not empty. Undefined while undecided, which it never is at the last look. */
export function testSequentially(
  { stable, canary }: Samples,
  isLast: boolean,
): "worse" | "no_worse" | undefined {
  const [base, own] = [rateOf(stable), rateOf(canary)];
  // This is 2·sin(h/2), which is within 0.2% of h up to the effect size, and needs only square roots.
  const h = 2 * (Math.sqrt(own * (1 - base)) - Math.sqrt(base * (1 - own)));
  const evidence = logLikelihoodRatio(EFFECT_SIZE, h, 1 / stable.scored + 1 / canary.scored);
  if (evidence >= (isLast ? FINAL_BOUND : WORSE_BOUND)) return "worse";
  return isLast || evidence <= NO_WORSE_BOUND ? "no_worse" : undefined;
}

/** Anscombe's correction keeps the variance near 1/n when there are few errors. */
function rateOf({ scored, errorSum }: Errors): number {
  return (errorSum + 3 / 8) / (scored + 3 / 4);
}
