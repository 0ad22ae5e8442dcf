/**
 * A canary is compared with the stable version over the same period, so that a fault that hits both cancels out. It is never
 * promoted before it has `canaryRequests` scored answers.
 *
 * The **error** is the share of wrong classes, or for a regression the absolute error in standard deviations of the target, at
 * most 1. A request is **late** if the version failed it, or its batch took longer than `latencyObjectiveMs`. The wait in the
 * queue does not count, so overload neither condemns a canary nor hides a slow one.
 *
 * | `canaryTest` | rule |
 * |---|---|
 * | `threshold` | A canary is promoted unless its error or late share is more than 10 points higher. One that is worse than that by {@value STANDARD_ERRORS} standard errors is rolled back early. |
 * | `sequential` | The late share has the same 10 points. The error gets Wald's sequential probability ratio test, for an effect such as 10% against 5%, 4% against 1% or 28% against 20%. The test ends at the latest with 800 scored answers of the canary and 500 of the stable version, so a canary with over 60% of the requests may need more than 1,000. |
 *
 * The threshold test usually promotes a canary with 10% errors against 5%, and the sequential test rarely does.
 *
 * @reference parameters Serving: releases
 */

import { percentText } from "#beam/base/index.ts";
import type { CanaryTest, Track } from "./names.ts";
import { isTruncated, testSequentially } from "./sequential-test.ts";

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

interface Measure {
  readonly title: string;
  readonly meanOf: (tally: Tally) => number | null;
  readonly countOf: (tally: Tally) => number;
}

const ERROR: Measure = { title: "error", meanOf: errorRate, countOf: ({ scored }) => scored };
const LATENESS: Measure = { title: "late responses", meanOf: lateShare, countOf: ({ requests }) => requests };

export interface Verdict {
  readonly isPromoted: boolean;
  readonly reason: string;
}

export interface CanaryRules {
  readonly canaryTest: CanaryTest;
  /** No canary is promoted with fewer scored answers. */
  readonly canaryRequests: number;
}

/**
 * Undefined while more requests are needed. A canary that is clearly worse does not get all `canaryRequests`. Where every node
 * is so slow that the stable version is late too, a slow canary goes unnoticed.
 */
export function judgeCanary(
  tallies: Tallies,
  { canaryTest, canaryRequests }: CanaryRules,
): Verdict | undefined {
  const { stable, canary } = tallies;
  const hasEnough = canary.scored >= canaryRequests && stable.scored >= SAMPLES_MIN;
  if (canaryTest === "sequential") return judgeSequentially(tallies, hasEnough);
  const findings = [ERROR, LATENESS].flatMap((measure) => compare(tallies, measure) ?? []);
  const worse = findings.find(({ excess, margin }) => excess > TOLERANCE + (hasEnough ? 0 : margin));
  if (worse !== undefined) return { isPromoted: false, reason: worse.reason };
  return hasEnough ? promotion(findings) : undefined;
}

/** The sequential test decides on the error. The late share has the same tolerance as in the threshold test. */
function judgeSequentially(tallies: Tallies, hasEnough: boolean): Verdict | undefined {
  const [error, late] = [compare(tallies, ERROR), compare(tallies, LATENESS)];
  const isLast = hasEnough && isTruncated(tallies);
  const decision = error && testSequentially(tallies, isLast);
  if (error !== undefined && decision === "worse") return { isPromoted: false, reason: error.reason };
  if (late === undefined) return undefined;
  if (late.excess > TOLERANCE + (isLast ? 0 : late.margin)) return { isPromoted: false, reason: late.reason };
  const isPromoted = hasEnough && decision === "no_worse" && late.excess <= TOLERANCE;
  return isPromoted && error !== undefined ? promotion([error, late]) : undefined;
}

function promotion(findings: readonly Finding[]): Verdict {
  return { isPromoted: true, reason: findings.map(({ reason }) => reason).join(", ") };
}

/** A version is not judged by the wait in the queue, so its "late responses" can be 0% while the clients' are not. */
const SHOWN_MEASURES: readonly Measure[] = [
  ERROR,
  { ...LATENESS, title: "slow inference without the queue" },
];

/** The reason for a version's verdict as pages give it, from the tallies. */
export function verdictText(record: {
  readonly status: string;
  readonly reason: string | null;
  readonly measured: Tallies | null;
}): string | null {
  const { status, reason, measured } = record;
  if (measured === null) return reason;
  const findings = SHOWN_MEASURES.flatMap((measure) => compare(measured, measure) ?? []);
  const decisive = findings.filter(({ excess }) => status === "rolled_back" && excess > TOLERANCE);
  return (decisive.length > 0 ? decisive : findings).map((one) => one.reason).join(", ");
}

interface Finding {
  /** The canary's mean minus the stable version's. */
  readonly excess: number;
  /** How much of that may be chance. */
  readonly margin: number;
  readonly reason: string;
}

/** Undefined with too few samples. */
function compare({ stable, canary }: Tallies, { title, meanOf, countOf }: Measure): Finding | undefined {
  if (Math.min(countOf(stable), countOf(canary)) < SAMPLES_MIN) return undefined;
  const [base, own] = [meanOf(stable) ?? 0, meanOf(canary) ?? 0];
  // p(1 − p) bounds the variance of any values between 0 and 1.
  const variance = (base * (1 - base)) / countOf(stable) + (own * (1 - own)) / countOf(canary);
  return {
    excess: own - base,
    margin: STANDARD_ERRORS * Math.sqrt(variance),
    reason: `${title} ${percentText(own)} (canary) against ${percentText(base)} (stable)`,
  };
}
