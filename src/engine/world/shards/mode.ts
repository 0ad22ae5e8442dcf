/**
 * A cost model for choosing the number of shards. A window costs its events, divided among the shards, plus one exchange, so
 * there is a break-even number of events per window below which a single worker is faster.
 */

export interface WindowMetrics {
  /** Events of the whole world in a window, on average. */
  readonly eventsPerWindow: number;
  /** Time of an event on one worker, in µs. */
  readonly eventUs: number;
  /** Time of an exchange between shards, in µs. */
  readonly exchangeUs: number;
}

/** The minimum expected speed-up for sharding. Below it, a single worker is preferred because it is simpler. */
const WORTH_WHILE = 1.2;

/** How many times faster `shards` workers would be than one; below 1 they are slower. */
export function expectedSpeedUp(shards: number, figures: WindowMetrics): number {
  const aloneUs = figures.eventsPerWindow * figures.eventUs;
  return shards === 1 ? 1 : aloneUs / (aloneUs / shards + figures.exchangeUs);
}

/** The number of events per window above which `shards` workers are faster than one. */
export function breakEvenEvents(
  shards: number,
  { eventUs, exchangeUs }: Omit<WindowMetrics, "eventsPerWindow">,
): number {
  return exchangeUs / eventUs / (1 - 1 / shards);
}

/** The number of workers, from 1 to `most`, with the best expected speed-up. */
export function chooseShards(most: number, figures: WindowMetrics): number {
  let best = 1;
  for (let shards = 2; shards <= most; shards++) {
    const gain = expectedSpeedUp(shards, figures) / expectedSpeedUp(best, figures);
    if (gain >= WORTH_WHILE) best = shards;
  }
  return best;
}
