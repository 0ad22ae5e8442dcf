/**
 * The trial history that a sampler sees, in start order. The states are Optuna's.
 *
 * Invariants
 * - A running or failed trial has no value; a pruned one has the last value it reported.
 * - A pruned trial ranks below every complete one, because it was pruned for doing badly.
 */

/** A coordinate from 0 to 1 for each parameter of the space. */
export type Place = readonly number[];

export type TrialState = "running" | "complete" | "pruned" | "fail";

export type Trial = {
  readonly place: Place;
  readonly state: TrialState;
  /** Lower is better. */
  readonly value: number | null;
  /** It failed because the objective has no finite value at its point, so another try would fail too. */
  readonly isInfeasible?: true;
};

/** A complete or pruned trial that has a value. */
export type ToldTrial = Trial & { readonly value: number };

export function isTold(trial: Trial): trial is ToldTrial {
  return trial.value !== null && (trial.state === "complete" || trial.state === "pruned");
}

/** A comparator that sorts the best trial first. */
export function byMerit(a: ToldTrial, b: ToldTrial): number {
  if (a.state !== b.state) return a.state === "complete" ? -1 : 1;
  if (a.value === b.value) return 0;
  return a.value < b.value ? -1 : 1;
}

/** Failed trials, except those whose retry did not fail: there the worker was at fault, not the point. */
export function unresolvedFailures(trials: readonly Trial[]): readonly Trial[] {
  const isRetryOf = (failed: Trial, other: Trial): boolean =>
    other.state !== "fail" && other.place.every((coordinate, axis) => coordinate === failed.place[axis]);
  return trials.filter(
    (trial) =>
      trial.isInfeasible ?? (trial.state === "fail" && !trials.some((other) => isRetryOf(trial, other))),
  );
}

/** Trials whose points a sampler should not suggest again. */
export function runningOrFailed(trials: readonly Trial[]): readonly Trial[] {
  return [...trials.filter(({ state }) => state === "running"), ...unresolvedFailures(trials)];
}
