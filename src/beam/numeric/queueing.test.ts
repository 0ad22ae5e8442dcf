import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { firstDoomedCall } from "#testing/testkit/doomed-call.ts";
import { backlogAfter, ceilingPerSecond, lossShare, meanWaitUs, utilisation } from "./queueing.ts";

const SERVICE_US = 2_000;

describe("a server that takes 2 ms for a call", () => {
  test("gets 500 done in a second", () => expect(ceilingPerSecond(SERVICE_US)).toBe(500));

  test("lets calls wait 4 ms on average at 400 a second, twice as long when service times vary too", () => {
    expect(meanWaitUs(400, SERVICE_US)).toBeCloseTo(4_000, 6);
    expect(meanWaitUs(400, SERVICE_US, 1)).toBeCloseTo(8_000, 6);
    expect(meanWaitUs(500, SERVICE_US)).toBe(Number.POSITIVE_INFINITY);
  });

  test("at 600 a second dooms the call of second 25, with 2,500 before it", () => {
    const doomed = firstDoomedCall(600, SERVICE_US, 5_000_000);
    expect(doomed?.sentUs).toBeCloseTo(25_000_000, 3);
    expect(doomed?.ahead).toBe(2_500);
    expect(doomed?.timesOutUs).toBeCloseTo(30_000_000, 3);
    expect(lossShare(600, SERVICE_US)).toBeCloseTo(1 / 6, 12);
    expect(backlogAfter(600, SERVICE_US, 60_000_000)).toBeCloseTo(6_000, 6);
  });
});

test("no queue grows, nothing is lost and nobody is doomed while the server keeps up", async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 2_000 }),
      fc.integer({ min: 1, max: 20_000 }),
      (rate, serviceUs) => {
        const keepsUp = utilisation(rate, serviceUs) <= 1;
        expect(firstDoomedCall(rate, serviceUs, 1_000_000) === undefined).toBe(keepsUp);
        if (keepsUp) expect(lossShare(rate, serviceUs)).toBe(0);
        if (utilisation(rate, serviceUs) < 0.999)
          expect(backlogAfter(rate, serviceUs, 1e6)).toBeLessThan(1e-6);
      },
    ),
  );
});
