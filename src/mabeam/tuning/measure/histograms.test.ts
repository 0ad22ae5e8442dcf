import { expect, test } from "vitest";
import { EMPTY_HISTOGRAM, recordValue } from "#beam/numeric/index.ts";
import { LATENCY } from "../testkit/index.ts";
import { improvedBy, sampleIn } from "./effects.ts";
import { toLogHistogram } from "./histograms.ts";
import { compacted, excessOf, levelOf, mergeAll, quantileGain, valueOfLoss } from "./samples.ts";

const P99 = { ...LATENCY, statistic: "p99", limit: 300 };

function sampleOfWindows(windows) {
  const readings = windows.map((times) => ({
    values: { ms: Math.max(...times) },
    histograms: { ms: toLogHistogram(times.reduce(recordValue, EMPTY_HISTOGRAM)) },
  }));
  return sampleIn(P99, readings);
}

/** Windows of 25 requests of 20 ms. Each of the first `slow` windows has one of 400 ms among them. */
function sampleWith(windows, slow) {
  return sampleOfWindows(
    Array.from({ length: windows }, (_, at) => [...Array(24).fill(20), at < slow ? 400 : 20]),
  );
}

test.each([
  ["2% of slow requests", sampleWith(40, 20), 400],
  ["0.5% of them", sampleWith(40, 5), 20],
  ["two nodes together", mergeAll([sampleWith(20, 20), sampleWith(20, 0)]), 400],
  ["a stored sample", compacted(sampleWith(40, 20)), 400],
  ["a sample that is scaled by a half", improvedBy(P99, sampleWith(40, 20), Math.LN2), 200],
])("the p99 of %s", (_, sample, ms) => {
  expect(Math.abs(levelOf(P99, sample) / ms - 1)).toBeLessThan(0.01);
  expect(valueOfLoss(P99, sample.mean)).toBeLessThan(100);
});

test.each([
  [4, 2, 0, true],
  [4, 2, -3, false],
  [80, 40, -3, true],
  [40, 8, 0, false],
  [40, 8, 2, true],
])(
  "%i windows with %i slow requests, made worse by %i errors, are past the limit: %s",
  (windows, slow, z, isPast) => {
    expect(excessOf(P99, sampleWith(windows, slow), z) > 0).toBe(isPast);
  },
);

test("a tail of a few requests is an uncertain loss, and one of many a certain loss", () => {
  const [few, many] = [4, 80].map((windows) =>
    quantileGain(P99, sampleWith(80, 0), sampleWith(windows, windows / 2)),
  );
  expect([few.gain, many.gain]).toEqual([expect.closeTo(-3, 1), expect.closeTo(-3, 1)]);
  expect([few.error > 1, many.error]).toEqual([true, 0]);
});

test.each([
  ["spread over the windows", sampleWith(40, 25), true],
  ["in one backlog", mergeAll([sampleWith(39, 0), sampleOfWindows([Array(25).fill(400)])]), false],
])(
  "25 slow requests of 1,000, %s, prove a loss and a passed limit only if they are independent",
  (_, sample, isProof) => {
    const { gain, error } = quantileGain(P99, sampleWith(40, 0), sample);
    expect(levelOf(P99, sample)).toBeGreaterThan(P99.limit);
    expect([-gain > 2.5 * error, excessOf(P99, sample, -3) > 0]).toEqual([isProof, isProof]);
  },
);
