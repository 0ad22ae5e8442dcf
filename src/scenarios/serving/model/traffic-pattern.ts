/** The request rate with `trafficPattern=varying`, while no action has set one. */

import { REQUESTS_PER_SECOND_MAX } from "./names.ts";

/** The first models need normal traffic for their canaries. */
const STEADY_UNTIL_US = 8_000_000;

/**
 * Quiet and busy, in multiples of the normal rate. On the landing page, batches of 1 answer sooner while it is quiet,
 * and queue up while it is busy. That is 89% of their capacity, so a chance burst can make answers late for a second or two.
 * At a factor of 1.7 the agents go for minutes without a decision. Each phase leaves time for a trial, a vote and a probation.
 */
const CYCLE = [
  { factor: 0.4, untilUs: 18_000_000 },
  { factor: 1.85, untilUs: 60_000_000 },
] as const;
const CYCLE_US = CYCLE[1].untilUs;

export function varyingRate(normalPerSecond: number, nowUs: number): number {
  if (nowUs < STEADY_UNTIL_US) return normalPerSecond;
  const intoCycleUs = (nowUs - STEADY_UNTIL_US) % CYCLE_US;
  const factor = CYCLE.find(({ untilUs }) => intoCycleUs < untilUs)?.factor ?? 1;
  return Math.min(REQUESTS_PER_SECOND_MAX, factor * normalPerSecond);
}
