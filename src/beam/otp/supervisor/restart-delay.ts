/**
 * Exponential backoff of restarts: an optional extension to OTP.
 *
 * The n-th consecutive failure waits `initialMs * factor^(n-1)`, capped at `maxMs`. Jitter subtracts a random fraction, so
 * that children that failed together do not restart together. The delay resets to `initialMs` once a child has run for
 * `resetAfterMs`.
 *
 * Without backoff, a supervisor restarts at once and draws no random number, exactly as in OTP.
 *
 * With backoff, the strategy still applies at once: the group stops when the child fails, and starts together after the
 * delay, so no child runs beside a dead sibling. Each failure counts against the intensity when it happens, a failed start
 * too. Delays spread failures out, so with `maxMs` near the period a supervisor may never reach its intensity.
 * `terminate_child` cancels only that child's pending restart.
 */

import type { Term } from "../../kernel/index.ts";

export type RestartDelay = {
  /** Wait after the first failure. */
  readonly initialMs: number;
  /** The multiplier per consecutive failure, 1 or more. Default: 2. */
  readonly factor?: number;
  /** The longest wait. */
  readonly maxMs: number;
  /** Largest fraction of the delay to subtract at random, from 0 (the default) to 1 ("full jitter"). */
  readonly jitter?: number;
  /** A child that ran this long has recovered: its next failure counts as the first. Default: `maxMs`. */
  readonly resetAfterMs?: number;
};

/** The record of a child's consecutive failures. */
export type BackOff = {
  /** Failures in a row so far, 1 or more. */
  readonly failures: number;
  /** When the last delay ended and the restart was attempted. */
  readonly sinceUs: number;
};

const MS_US = 1000;
const DEFAULT_FACTOR = 2;

/** The back-off after one more failure at `nowUs`. */
export function nextBackOff(delay: RestartDelay, last: BackOff | undefined, nowUs: number): BackOff {
  const resetAfterUs = (delay.resetAfterMs ?? delay.maxMs) * MS_US;
  const isRecovered = last === undefined || nowUs - last.sinceUs >= resetAfterUs;
  return { failures: isRecovered ? 1 : last.failures + 1, sinceUs: nowUs };
}

/** The wait after that many failures in a row, in µs. `chance` is uniform in [0, 1) and used only with jitter. */
export function delayUsOf(delay: RestartDelay, failures: number, chance: () => number): number {
  const { initialMs, maxMs, factor = DEFAULT_FACTOR, jitter = 0 } = delay;
  let ms = initialMs;
  for (let failure = 1; failure < failures && ms < maxMs && factor > 1; failure++) ms *= factor;
  const wholeUs = Math.min(ms, maxMs) * MS_US;
  return Math.floor(jitter === 0 ? wholeUs : wholeUs * (1 - jitter * chance()));
}

/** Whether a term is a valid `RestartDelay`, or undefined for no backoff. */
export function isRestartDelay(value: Term): value is RestartDelay | undefined {
  if (value === undefined) return true;
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype) {
    return false;
  }
  const { initialMs, factor, maxMs, jitter, resetAfterMs } = value as { readonly [key: string]: Term };
  return (
    isWithin(initialMs, 0, Number.MAX_VALUE) &&
    isWithin(maxMs, initialMs, Number.MAX_VALUE) &&
    (factor === undefined || isWithin(factor, 1, Number.MAX_VALUE)) &&
    (jitter === undefined || isWithin(jitter, 0, 1)) &&
    (resetAfterMs === undefined || isWithin(resetAfterMs, 0, Number.MAX_VALUE))
  );
}

function isWithin(value: Term, low: number, high: number): value is number {
  return typeof value === "number" && value >= low && value <= high;
}
