/** Decides when a comparison with the same run without tuning should offer a search for good values. */

import type { GoalLevel } from "#mabeam/platform/index.ts";

/** What one of the two runs has measured. */
interface Side {
  /** Its late or failed requests, or else its objectives' bad events. */
  readonly bad: number;
  readonly goals: readonly GoalLevel[];
}

/** Two runs with equal settings differ by about this share in a tuned metric. */
const NOISE = 0.02;
const FEW_BAD = 50;

/**
 * Whether tuning did harm or did not help. It has helped if it kept the constraints and at least halved the bad events. Where
 * neither run has any, it has helped if it improved a tuned metric or kept a constraint that the other run broke.
 */
export function isTuningUnhelpful(tuned: Side, untuned: Side, hasRanges: boolean): boolean {
  if (tuned.goals.some(({ breaches }) => breaches.length > 0)) return true;
  // The values come from a search already, and have left little to gain.
  if (hasRanges && tuned.bad <= FEW_BAD) return false;
  if (tuned.bad + untuned.bad > 0) return 2 * tuned.bad > untuned.bad;
  // A user's own team tunes by figures that the run does not know, so nothing shows that it has failed.
  if (tuned.goals.length === 0) return false;
  return !tuned.goals.some(({ id, level, limit, isMaximized }) => {
    const other = untuned.goals.find((one) => one.id === id);
    if (level === null || other?.level == null) return false;
    if (limit !== null) return other.breaches.length > 0;
    return (isMaximized ? level - other.level : other.level - level) > NOISE * Math.abs(other.level);
  });
}
