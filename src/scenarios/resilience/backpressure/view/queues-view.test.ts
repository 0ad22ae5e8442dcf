// Tests the theoretical curve against the measured one, and the assigns of a lane.
import { expect, test } from "vitest";
import { openRun } from "../../../../dev/testkit/sim/open-run.ts";
import { createQueuesView } from "./queues-view.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

test("a lane in overload grows as expected, in calls and in waiting time", () => {
  const parameters = { callsPerSecond: 600, serviceMs: 2, timeoutMs: 5_000, byChance: false };
  const run = openRun("bottleneck", 1, { parameters });
  run.advance(12_000_000, Number.POSITIVE_INFINITY);
  const { lanes, series } = createQueuesView().render(run, DRIVING, {});
  expect(lanes["counter"]).toMatchObject({
    sentPerSecond: 600,
    servedPerSecond: 500,
    ceilingPerSecond: 500,
    lost: 0,
  });
  for (const id of ["waiting", "wait"]) {
    const [measured, expected] = [
      series[id]?.lines["counter"]?.at(-1),
      series[id]?.expected["expected"]?.at(-1),
    ];
    expect(Math.abs((measured ?? 0) / (expected ?? 1) - 1), id).toBeLessThan(0.01);
  }
});
