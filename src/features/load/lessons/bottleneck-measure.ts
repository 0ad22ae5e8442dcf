/** What L3 measures: one server under more and more load, and what becomes of the calls that came too late. */

import type { Measured, OpenRun } from "../../../analysis/lessons/lesson.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { ensure } from "../../../engine/base/index.ts";
import { meanOfHistogram } from "../../../engine/numeric/index.ts";
import { type LaneReading, readLanes } from "../readings/lanes.ts";

const SECOND_US = 1_000_000;
const US_PER_MS = 1_000;
export const LOADS = [100, 200, 300, 400, 500, 600, 700, 800] as const;

/** The lane of this name, as it is now. */
export function laneOf({ world }: Run, name: string): LaneReading {
  return ensure(
    readLanes(world.nodes).find(({ plan }) => plan.name === name),
    `there is no lane "${name}"`,
  );
}

export function measureBottleneck(open: OpenRun): Measured {
  const after = (seconds: number, parameters = {}): LaneReading => {
    const run = open({ scenario: "bottleneck", parameters });
    run.advance(seconds * SECOND_US, Number.POSITIVE_INFINITY);
    return laneOf(run, "counter");
  };
  const answered = LOADS.map((callsPerSecond) => after(2, { callsPerSecond }).served / 2);
  const { firstDoomed, served, answered: inTime } = after(32);
  const calm = after(40, { callsPerSecond: 400, byChance: true });
  return {
    answered,
    doomed: ensure(firstDoomed, "somebody gives up within 32 s").sentUs / SECOND_US,
    noticed: ensure(firstDoomed, "somebody gives up within 32 s").timedOutUs / SECOND_US,
    fate: served > inTime + 1 ? "served" : "removed",
    wait: meanOfHistogram(calm.waits) / US_PER_MS,
  };
}
