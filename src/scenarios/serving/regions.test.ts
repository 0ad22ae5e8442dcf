// @module-tag slow
// Requests from the client's region while a region is down.

import { expect, test } from "vitest";
import { featureSample } from "#mabeam/platform/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { createServingView } from "./view/serving-view.ts";

const REGIONS = { ...SMALL_SERVICE, with: "multi-region+serving", onDemandAgents: 0 };
const OUTAGE = "at 5 s: take down region virginia for 4 s";

test.each(["multi-region+serving", "kubernetes+multi-region+serving"])(
  "with %s, an outage costs some requests, and the others the way to the next region",
  (features) => {
    const pods = features.includes("kubernetes") && { startupSeconds: 5 };
    const parameters = { ...REGIONS, ...pods, with: features, placement: "virginia_a/oregon_a/ireland_a" };
    const { run, summaryAt, timesOf } = playFeatures(parameters, OUTAGE);
    const [before, during, after] = [5, 8.9, 13].map((seconds) => summaryAt(seconds).serving);
    expect([before.failed, during.lastSecond.failed]).toEqual([0, 0]);
    expect(during.failed).toBeGreaterThan(0);
    expect(after.failed).toBe(during.failed);
    // The round trip to Oregon takes 66 ms, and within Virginia 2 ms.
    expect(during.lastSecond.p95Ms - before.lastSecond.p95Ms).toBeGreaterThan(50);
    expect(Math.abs(after.lastSecond.p95Ms - before.lastSecond.p95Ms)).toBeLessThan(15);
    expect(timesOf("serving.requests_recovered")).toHaveLength(1);
    expect(run.checks.firstViolation).toBeUndefined();
    const seconds = run.samples.map(({ custom }) => featureSample(custom, "serving"));
    expect(seconds.reduce((sum, { failed }) => sum + failed, 0)).toBe(after.failed);
    expect(Math.max(...seconds.map(({ p95Ms }) => p95Ms))).toBeGreaterThan(before.lastSecond.p95Ms + 50);
    expect(createServingView().render(run).data.replicas).toHaveLength(6);
  },
);

test("in one region, every request fails until the region is back", () => {
  const { summaryAt } = playFeatures(REGIONS, OUTAGE);
  const during = summaryAt(8.9).serving;
  expect(during.lastSecond).toMatchObject({ succeeded: 0, p95Ms: null });
  expect(during.failures.noEndpoint).toBeGreaterThan(120);
  const after = summaryAt(13).serving.lastSecond;
  expect([after.failed, after.succeeded > 30]).toEqual([0, true]);
});

test("a client in another region pays its round trip", () => {
  const [near, far] = ["virginia", "ireland"].map(
    (clientRegion) => playFeatures({ ...REGIONS, clientRegion }, "").summaryAt(4).serving.latencyMs.p50,
  );
  expect(far - near).toBeGreaterThan(70);
  expect(far - near).toBeLessThan(90);
});
