/**
 * When a parameter server updates the weights: three ways to deal with stragglers.
 *
 * - synchronous: waits for all workers, so the slowest sets the pace (bulk synchronous parallel)
 * - one_backup: waits for all but one and discards the last update (Chen et al. 2016, "Revisiting distributed synchronous SGD")
 * - asynchronous: applies every update on arrival, even one computed for older weights (Hogwild, DistBelief)
 *
 * Invariants
 * - The synchronous modes only use updates computed for the current weights: their staleness is 0.
 * - No worker is idle for ever: after delivering, it gets new weights at once or with the next step.
 */

export type Gathering = "synchronous" | "one_backup" | "asynchronous";

/** A worker's update, and the version of the weights that it was computed for. */
export type Delivery<C> = { readonly worker: number; readonly version: number; readonly change: C };

export type Gathered<C> = {
  readonly version: number;
  /** Deliveries for this version that wait for the others. */
  readonly waiting: readonly Delivery<C>[];
};

export interface Step<C> {
  readonly next: Gathered<C>;
  /** The updates to apply now; empty while the server waits for more. */
  readonly changes: readonly C[];
  /** The workers that receive the new weights afterwards. */
  readonly feed: readonly number[];
  /** The number of steps between the weights that this update was computed for and the current ones. */
  readonly staleness: number;
  /** True when the delivery came too late to be used. */
  readonly isWasted: boolean;
}

/** How many gradients make one update in a synchronous mode. */
export function gradientsNeeded(way: Gathering, workers: number): number {
  return way === "one_backup" ? Math.max(1, workers - 1) : workers;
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
  if (all.length < gradientsNeeded(way, workers))
    return { next: { version, waiting: all }, changes: [], feed: [], staleness, isWasted: false };
  return {
    next: { version: version + 1, waiting: [] },
    changes: all.map((one) => one.change),
    feed: all.map((one) => one.worker),
    staleness,
    isWasted: false,
  };
}
