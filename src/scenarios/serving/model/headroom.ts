/** Headroom: how many times its present traffic a node could serve. The gateway measures it from its own batch times and arrivals. */

import type { Context } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { recordMetrics } from "#foundation/telemetry/index.ts";

export type Meter = {
  /** The arrivals in each second since the traffic last changed, oldest first. */
  readonly arrivals: readonly number[];
  /** The traffic has changed within the first of them, so the present traffic is not known until the next has ended. */
  readonly isFirstMixed: boolean;
  /** The gateway's count of requests at the end of the last of them. */
  readonly received: number;
  /** Requests a second in full batches, by the time of the last batch. Null before the first. */
  readonly capacity: number | null;
};

export const NEW_METER: Meter = { arrivals: [], isFirstMixed: false, received: 0, capacity: null };

const SECONDS_KEPT = 20;
/** The traffic has changed if so many of the newest seconds differ from the earlier ones by so many standard errors. */
const CHANGE = { seconds: [1, 2, 4, 8], z: 2 } as const;

function meanOf(counts: readonly number[]): number {
  return sum(counts) / Math.max(1, counts.length);
}

/** Requests a second. */
export function trafficOf({ arrivals }: Meter): number {
  return meanOf(arrivals);
}

/**
 * Adds the last second's arrivals to the meter. A long mean is steady enough to compare with a limit, and a
 * change of traffic restarts it.
 */
export function withSecond(meter: Meter, received: number): Meter {
  const all = [...meter.arrivals.slice(Number(meter.isFirstMixed)), received - meter.received].slice(
    -SECONDS_KEPT,
  );
  const changedFor = CHANGE.seconds.find((seconds) => {
    if (seconds >= all.length) return false;
    const [earlier, later] = [meanOf(all.slice(0, -seconds)), meanOf(all.slice(-seconds))];
    const variance = ((earlier + later) / 2) * (1 / seconds + 1 / (all.length - seconds));
    return (earlier === 0 && later > 0) || Math.abs(later - earlier) > CHANGE.z * Math.sqrt(variance);
  });
  const arrivals = changedFor === undefined ? all : all.slice(-changedFor);
  return { ...meter, received, arrivals, isFirstMixed: changedFor !== undefined };
}

/** Updates the node's capacity from a batch that it has computed itself, and records its headroom. */
export function withBatch(
  ctx: Context,
  meter: Meter,
  batch: { readonly rows: number; readonly tookUs: number },
): Meter {
  const [capacity, traffic] = [(1_000_000 * batch.rows) / Math.max(1, batch.tookUs), trafficOf(meter)];
  if (traffic > 0 && !meter.isFirstMixed)
    recordMetrics(ctx, "serving.batch_ended", { headroomPercent: Math.round((100 * capacity) / traffic) });
  return { ...meter, capacity };
}
