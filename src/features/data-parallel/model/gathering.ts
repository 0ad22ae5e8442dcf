/**
 * When a parameter server takes a step: the three ways to deal with workers that are not equally fast.
 *
 * - synchronous: waits for everybody, so the slowest sets the pace (bulk synchronous parallel)
 * - one_backup: waits for all but one; who comes last has worked in vain (Chen et al. 2016, "Revisiting distributed synchronous SGD")
 * - asynchronous: takes every change as it comes, also one that was worked out for older weights (Hogwild, DistBelief)
 *
 * Invariants
 * - Synchronous ways only use changes worked out for the very weights they are added to: their staleness is 0.
 * - Nobody is idle for ever: a worker that has delivered gets weights again, at once or with the next step.
 */

export type Gathering = "synchronous" | "one_backup" | "asynchronous";

/** A worker's delivery: for which version of the weights it was worked out. */
export type Delivery<C> = { readonly worker: number; readonly version: number; readonly change: C };

export type Gathered<C> = {
  readonly version: number;
  /** Deliveries for this version that wait for the others. */
  readonly waiting: readonly Delivery<C>[];
};

export interface Step<C> {
  readonly next: Gathered<C>;
  /** Changes to be added now; none while more are waited for. */
  readonly changes: readonly C[];
  /** Who gets the weights as they are after that. */
  readonly feed: readonly number[];
  /** Steps taken between the weights this was worked out for and those it reaches. */
  readonly staleness: number;
  /** True when the delivery came too late to be used. */
  readonly isWasted: boolean;
}

export function gather<C>(
  way: Gathering,
  workers: number,
  { version, waiting }: Gathered<C>,
  delivery: Delivery<C>,
): Step<C> {
  const { worker, change } = delivery;
  const staleness = version - delivery.version;
  if (way === "asynchronous")
    return {
      next: { version: version + 1, waiting },
      changes: [change],
      feed: [worker],
      staleness,
      isWasted: false,
    };
  if (staleness > 0)
    return { next: { version, waiting }, changes: [], feed: [worker], staleness, isWasted: true };
  const all = [...waiting, delivery];
  const needed = way === "one_backup" ? Math.max(1, workers - 1) : workers;
  if (all.length < needed)
    return { next: { version, waiting: all }, changes: [], feed: [], staleness, isWasted: false };
  return {
    next: { version: version + 1, waiting: [] },
    changes: all.map((one) => one.change),
    feed: all.map((one) => one.worker),
    staleness,
    isWasted: false,
  };
}
