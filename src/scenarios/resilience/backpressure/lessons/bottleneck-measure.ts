/** Measures lesson 3: one server under rising load, and the fate of calls that time out. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure, SECOND_US } from "../../../../engine/base/index.ts";
import { meanOfHistogram } from "../../../../engine/numeric/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { type LaneReading, readLanes } from "../readings/lanes.ts";
import { LOADS } from "./bottleneck-setup.ts";

const US_PER_MS = 1_000;

/** The lane of this name, as it is now. */
export function laneOf({ world }: Run, name: string): LaneReading {
  return ensure(
    readLanes(world.nodes).find(({ plan }) => plan.name === name),
    `there is no lane "${name}"`,
  );
}

function measureBottleneck(open: OpenRun): Measured {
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

export const bottleneckMeasure: LessonMeasure = {
  id: "bottleneck",
  measure: measureBottleneck,
  counterExamples: {
    "more-in-more-out": (run) => {
      const { served, waiting } = laneOf(run, "counter");
      return served <= 2_502 && waiting > 1_400;
    },
    "it-breaks-at-once": (run) => {
      const { timedOut, waiting } = laneOf(run, "counter");
      return timedOut === 0 && waiting > 1_000;
    },
    "given-up-is-gone": (run) => {
      const { timedOut, served, answered, waiting } = laneOf(run, "counter");
      return timedOut > 3_000 && served - answered > 2_000 && waiting > 3_500;
    },
  },
};
