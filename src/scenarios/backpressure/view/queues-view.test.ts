// Tests the theoretical curve against the measured one, and the assigns of a lane.
import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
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

test("a dropped message counts at once, and a message on its way never does", () => {
  const run = openRun("overload", 1, { parameters: { callsPerSecond: 20, serviceMs: 100, waitingMax: 12 } });
  const view = createQueuesView();
  const counts = { drop: [0], drop_oldest: [0] };
  for (let us = 5_000; us <= 3_000_000; us += 5_000) {
    run.advance(us, Number.POSITIVE_INFINITY);
    for (const { policy, lost, sent, waiting } of Object.values(view.render(run, DRIVING, {}).lanes)) {
      if (!(policy in counts)) continue;
      // The consumer takes ten a second.
      expect(Math.abs(sent - waiting - lost - us / 100_000), `${policy} at ${us}`).toBeLessThanOrEqual(1);
      expect(lost).toBeGreaterThanOrEqual(counts[policy].at(-1));
      counts[policy].push(lost);
    }
  }
  expect(Math.min(counts.drop.at(-1), counts.drop_oldest.at(-1))).toBeGreaterThan(10);
});
