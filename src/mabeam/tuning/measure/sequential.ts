/** When pooled evidence is enough for a verdict: a truncated sequential test that may be looked at after every round. */

import { logLikelihoodRatio, studentT975, waldBounds } from "#beam/numeric/index.ts";

/** A gain, and its standard error; the error is null while it is unknown. */
export interface Estimate {
  readonly gain: number;
  readonly error: number | null;
}

interface Look {
  /** A smaller gain is not worth a change. */
  readonly gainMin: number;
  readonly rounds: number;
  readonly roundsMax: number;
}

export const Z_95 = 1.96;
const BOUNDS = waldBounds(0.005, 0.1);
/** In standard errors: the gain that is accepted at the last look, and the one that the test is designed to find by then. */
const FINAL_Z = 2.5;
const DETECTABLE_Z = 3;

/** Widens a standard error that was itself estimated from few values. */
export function withFewValues(error: number, degreesOfFreedom: number): number {
  return (error * studentT975(Math.max(1, Math.floor(degreesOfFreedom)))) / Z_95;
}

/** Whether the gain is above 0, tested against the effect that the data favour most. That takes 3.2 standard errors. */
export function isSignificant({ gain, error }: Estimate): boolean {
  if (error === null || gain <= 0) return false;
  return error === 0 || logLikelihoodRatio(gain, gain, error * error) >= BOUNDS.upper;
}

export function reversed({ gain, error }: Estimate): Estimate {
  return { gain: -gain, error };
}

/** Two estimates of one effect, each weighted by its precision. */
export function withPrior<Own extends Estimate>(effect: Own, prior: Estimate | undefined): Own {
  if (!prior?.error || !effect.error) return effect;
  const [own, other] = [1 / (effect.error * effect.error), 1 / (prior.error * prior.error)];
  return {
    ...effect,
    gain: (own * effect.gain + other * prior.gain) / (own + other),
    error: Math.sqrt(1 / (own + other)),
  };
}

/** Undefined means "measure more". */
export function testGain(
  estimate: Estimate,
  { gainMin, rounds, roundsMax }: Look,
): "better" | "worse" | "no_gain" | "not_sure" | undefined {
  const { gain, error } = estimate;
  const isLast = rounds >= roundsMax;
  if (error === null) return isLast ? "not_sure" : undefined;
  const isClear = (one: Estimate): boolean => isSignificant(one) || (isLast && one.gain >= FINAL_Z * error);
  if (gain > gainMin && isClear(estimate)) return "better";
  if (-gain > gainMin && isClear(reversed(estimate))) return "worse";
  const detectable = Math.max(2 * gainMin, DETECTABLE_Z * error * Math.sqrt(rounds / roundsMax));
  if (error === 0 || logLikelihoodRatio(detectable, gain, error * error) <= BOUNDS.lower) return "no_gain";
  return isLast ? "not_sure" : undefined;
}
