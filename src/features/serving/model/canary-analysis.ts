/** Decides on a canary by comparing it with the stable version over the same period, so that a fault that hits both cancels out. */

import type { Track } from "./names.ts";

export type Tally = {
  readonly requests: number;
  /** Requests that this version failed, or answered later than the latency objective. */
  readonly late: number;
  /** Answers that could be compared with the true value. */
  readonly scored: number;
  /** Each from 0 to 1; see `errorOf`. */
  readonly errorSum: number;
};

export type Tallies = Readonly<Record<Track, Tally>>;

const EMPTY: Tally = { requests: 0, late: 0, scored: 0, errorSum: 0 };
export const NO_TALLIES: Tallies = { stable: EMPTY, canary: EMPTY };

/** How much higher the canary's error rate and late share may be. */
export const TOLERANCE = 0.1;
const SAMPLES_MIN = 10;
/** The test is repeated with every report, so it is stricter than the usual two standard errors. */
const STANDARD_ERRORS = 2.5;

export function addTally(a: Tally, b: Tally): Tally {
  return {
    requests: a.requests + b.requests,
    late: a.late + b.late,
    scored: a.scored + b.scored,
    errorSum: a.errorSum + b.errorSum,
  };
}

export function errorRate({ errorSum, scored }: Tally): number | null {
  return scored === 0 ? null : errorSum / scored;
}

export function lateShare({ late, requests }: Tally): number | null {
  return requests === 0 ? null : late / requests;
}

const MEASURES = [
  { title: "error", meanOf: errorRate, countOf: ({ scored }: Tally) => scored },
  { title: "late responses", meanOf: lateShare, countOf: ({ requests }: Tally) => requests },
] as const;

export interface Verdict {
  readonly isPromoted: boolean;
  readonly reason: string;
}

/** Undefined while more requests are needed. A canary that is clearly worse does not get all `requestsNeeded`. */
export function judgeCanary({ stable, canary }: Tallies, requestsNeeded: number): Verdict | undefined {
  const isComplete = canary.scored >= requestsNeeded && stable.scored >= SAMPLES_MIN;
  const findings: string[] = [];
  for (const { title, meanOf, countOf } of MEASURES) {
    if (Math.min(countOf(stable), countOf(canary)) < SAMPLES_MIN) continue;
    const [base, own] = [meanOf(stable) ?? 0, meanOf(canary) ?? 0];
    // p(1 − p) bounds the variance of any values between 0 and 1.
    const variance = (base * (1 - base)) / countOf(stable) + (own * (1 - own)) / countOf(canary);
    const margin = isComplete ? 0 : STANDARD_ERRORS * Math.sqrt(variance);
    const reason = `${title} ${Math.round(100 * own)}% (canary) against ${Math.round(100 * base)}% (stable)`;
    if (own - base > TOLERANCE + margin) return { isPromoted: false, reason };
    findings.push(reason);
  }
  return isComplete ? { isPromoted: true, reason: findings.join(", ") } : undefined;
}
