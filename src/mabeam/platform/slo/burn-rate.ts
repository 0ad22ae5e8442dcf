/**
 * Multiwindow burn-rate evaluation (Google SRE Workbook, chapter 5), as pure data. The long window shows that the loss
 * matters, and the short one that it is still going on.
 */

import type { ServiceLevelObjective } from "./objective.ts";
import type { Outcomes } from "./report.ts";

type Objective = Required<ServiceLevelObjective>;

/** What one node knows of one objective. */
export type Track = {
  /** When it began to collect. */
  readonly sinceUs: number;
  /** When the last report arrived, even an empty one. */
  readonly heardUs: number;
  /** Reported since the last evaluation. */
  readonly fresh: Outcomes;
  /** One for each evaluation in the long window that had events; oldest first. */
  readonly buckets: readonly (Outcomes & { readonly atUs: number })[];
  readonly isBurning: boolean;
};

export const NO_OUTCOMES: Outcomes = { good: 0, bad: 0 };

export function addOutcomes(a: Outcomes, b: Outcomes): Outcomes {
  return { good: a.good + b.good, bad: a.bad + b.bad };
}

export function newTrack(nowUs: number): Track {
  return { sinceUs: nowUs, heardUs: nowUs, fresh: NO_OUTCOMES, buckets: [], isBurning: false };
}

export function withReport(track: Track, outcomes: Outcomes, nowUs: number): Track {
  return { ...track, heardUs: nowUs, fresh: addOutcomes(track.fresh, outcomes) };
}

export function outcomesWithin({ buckets }: Track, windowUs: number, nowUs: number): Outcomes {
  return buckets.filter(({ atUs }) => nowUs - atUs < windowUs).reduce(addOutcomes, NO_OUTCOMES);
}

/** 1 uses the error budget exactly. Null without events. */
export function burnRateOf({ good, bad }: Outcomes, target: number): number | null {
  return good + bad === 0 ? null : bad / (good + bad) / (1 - target);
}

export function evaluated(objective: Objective, before: Track, nowUs: number): Track {
  const { fresh } = before;
  const buckets = [
    ...before.buckets.filter(({ atUs }) => nowUs - atUs < objective.longWindowUs),
    ...(fresh.good + fresh.bad > 0 ? [{ ...fresh, atUs: nowUs }] : []),
  ];
  const track = { ...before, fresh: NO_OUTCOMES, buckets };
  return { ...track, isBurning: isBurning(objective, track, nowUs) };
}

function isBurning(objective: Objective, track: Track, nowUs: number): boolean {
  const { target, burnRate, shortWindowUs, longWindowUs, minBadEvents } = objective;
  const inLong = outcomesWithin(track, longWindowUs, nowUs);
  const long = burnRateOf(inLong, target);
  const short = burnRateOf(outcomesWithin(track, shortWindowUs, nowUs), target);
  // Hysteresis: it ends at half the rate at which it begins. An empty short window is no recovery.
  if (track.isBurning) return (short ?? long ?? 0) >= burnRate / 2;
  // A long window that has only just begun is no longer than the short one.
  if (2 * (nowUs - track.sinceUs) < longWindowUs || inLong.bad < minBadEvents) return false;
  return Math.min(short ?? 0, long ?? 0) >= burnRate;
}
