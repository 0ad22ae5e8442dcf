// @module-tag slow
// Compares the figures of the bottleneck and overload scenarios with their closed forms.

import { describe, expect, test } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { lossShare, meanOfHistogram, meanWaitUs } from "#beam/numeric/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { firstDoomedCall } from "#testing/testkit/doomed-call.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { readLanes } from "../readings/lanes.ts";

const SERVICE_US = 2_000;

function runFor(id: string, seconds: number, parameters: Parameters, seed = 1): Run {
  const run = openRun(id, seed, { parameters, isLean: true, checks: false });
  run.advance(seconds * SECOND_US, Number.POSITIVE_INFINITY);
  return run;
}

const BOTTLENECK = { callsPerSecond: 600, serviceMs: 2, timeoutMs: 5_000, byChance: false };

function counterAfter(seconds: number, parameters: Parameters, seed?: number) {
  const [lane] = readLanes(runFor("bottleneck", seconds, { ...BOTTLENECK, ...parameters }, seed).world.nodes);
  if (lane === undefined) throw new Error("the lane is not there");
  return lane;
}

describe("bottleneck", () => {
  test("does 500 calls a second at most, whatever comes", () => {
    expect(counterAfter(10, { callsPerSecond: 800 }).served / 10).toBeCloseTo(500, -1);
    expect(counterAfter(10, { callsPerSecond: 300 }).served / 10).toBeCloseTo(300, -1);
  });

  test("dooms the call of second 25 and shows it in second 30", () => {
    const { firstDoomed, timedOut, served, answered } = counterAfter(31, {});
    const expected = firstDoomedCall(600, SERVICE_US, 5_000_000);
    expect((firstDoomed?.sentUs ?? 0) / (expected?.sentUs ?? 1)).toBeCloseTo(1, 2);
    expect((firstDoomed?.timedOutUs ?? 0) / (expected?.timesOutUs ?? 1)).toBeCloseTo(1, 2);
    expect(timedOut).toBeGreaterThan(500);
    // Some calls were served after their caller had timed out.
    expect(served - answered).toBeGreaterThan(0);
  });

  test("at 400 a second by chance, lets calls wait 4 ms, and Little's law holds", () => {
    const lanes = [1, 2, 3].map((seed) => counterAfter(120, { callsPerSecond: 400, byChance: true }, seed));
    const waitUs = lanes.reduce((sum, { waits }) => sum + meanOfHistogram(waits), 0) / lanes.length;
    expect(Math.abs(waitUs / meanWaitUs(400, SERVICE_US) - 1)).toBeLessThan(0.05);
    for (const { areaUs, changedUs, sent, waits } of lanes) {
      const inSystem = areaUs / changedUs;
      const expected = (sent / changedUs) * (meanOfHistogram(waits) + SERVICE_US);
      expect(Math.abs(inSystem / expected - 1)).toBeLessThan(0.05);
    }
  });
});

describe("overload", () => {
  const parameters = { callsPerSecond: 600, serviceMs: 2, waitingMax: 100, byChance: false };
  const lanes = new Map(
    readLanes(runFor("overload", 60, parameters).world.nodes).map((lane) => [lane.plan.name, lane]),
  );
  const laneOf = (name: string) => {
    const lane = lanes.get(name);
    if (lane === undefined) throw new Error(`no lane ${name}`);
    return { ...lane, lossShare: lane.lost / (lane.lost + lane.served) };
  };

  test("who keeps everything loses nothing and lets calls wait 12 s after a minute", () => {
    const { lost, waiting, oldestUs } = laneOf("keep_all");
    expect(lost).toBe(0);
    expect(waiting / 6_000).toBeCloseTo(1, 2);
    expect((waiting * SERVICE_US) / SECOND_US).toBeCloseTo(12, 1);
    expect(oldestUs / SECOND_US).toBeCloseTo(10, 0);
  });

  test.each(["drop_newest", "drop_oldest"])(
    "%s loses a sixth and lets nobody wait longer than 0.2 s",
    (name) => {
      const lane = laneOf(name);
      expect(lane.lossShare).toBeCloseTo(lossShare(600, SERVICE_US), 2);
      expect(lane.waits.max).toBeLessThanOrEqual(204_000);
    },
  );

  test("who holds the source back loses nothing, waits little, and slows the source to 500 a second", () => {
    const { lost, waits, sent } = laneOf("hold_source");
    expect(lost).toBe(0);
    expect(waits.max).toBeLessThanOrEqual(204_000);
    expect(sent / 60).toBeCloseTo(500, -1);
  });
});
