// Ticks and their labels.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fitAxis, labelTick, placeOnAxis } from "./fit-axis.ts";
import { labelledMarks } from "./plots/time-plot.tsx";
import { decadeTicks, roundTicks, tickText, timeTicks } from "./ticks.ts";

test("time ticks are round and inside the span", () => {
  expect(timeTicks(3, 63, 6)).toEqual([10, 20, 30, 40, 50, 60]);
  expect(timeTicks(0, 1.2, 6)).toEqual([0, 0.2, 0.4, 0.6, 0.8, 1, 1.2]);
  expect(timeTicks(0, 86_400, 4)).toEqual([0, 21_600, 43_200, 64_800, 86_400]);
});

test("decade ticks enclose the values", async () => {
  expect(decadeTicks(0.004, 0.3)).toEqual([0.001, 0.01, 0.1, 1]);
  expect(decadeTicks(0.1, 0.1)).toEqual([0.1, 1]);
  expect(decadeTicks(1e-7, 1)).toEqual([1e-7, 1e-5, 1e-3, 0.1, 10]);
});

test("tick labels are short and hide rounding noise", () => {
  expect([0, 0.1 + 0.2, 1500, 250_000, 2e9, 1e-5, -4].map(tickText).join(" ")).toBe(
    "0 0.3 1500 250k 2G 1e-5 -4",
  );
});

test("of crowded marks the newest keeps its label", () => {
  const marks = [1, 1.01, 2.5].map((atS, n) => ({ id: `m${n}`, atS, label: `v${n}` }));
  expect([...labelledMarks(marks, 150).keys()].sort()).toEqual(["m1", "m2"]);
});

test("a fault keeps its label beside a newer mark, and the label ends inside the chart", () => {
  const fault = { id: "fault", atS: 9.9, label: "n2 down", faultUntilS: 10 };
  const shifts = labelledMarks([fault, { id: "newer", atS: 10, label: "v2" }], 10, 10);
  expect([...shifts.keys()]).toEqual(["fault"]);
  expect(shifts.get("fault")).toBeCloseTo(27.5);
});

test("at any magnitude, a few ticks with different labels enclose the values", async () => {
  const digits = fc.integer({ min: -9_999_999, max: 9_999_999 });
  const property = fc.property(
    digits,
    fc.nat(9_999),
    fc.integer({ min: -15, max: 15 }),
    (from, span, power) => {
      const [low, high] = [from, from + span].map((value) => Number(`${value}e${power}`));
      const ticks = roundTicks([low, high]);
      expect(ticks[0]).toBeLessThanOrEqual(low);
      expect(ticks.at(-1)).toBeGreaterThanOrEqual(high);
      expect(new Set(ticks.map(tickText)).size).toBe(ticks.length);
      expect(ticks.length).toBeGreaterThanOrEqual(2);
      expect(ticks.length).toBeLessThanOrEqual(6);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 2_000 });
  expect([[], [Number.NaN], [0, 2]].map((values) => roundTicks(values))).toEqual([
    [0, 1],
    [0, 1],
    [0, 1, 2],
  ]);
});

const spread = (from: number, to: number): number[] =>
  Array.from({ length: 97 }, (_, at) => from + ((to - from) * at) / 96);
const labelsOf = (axis: ReturnType<typeof fitAxis>): string =>
  axis.ticks.map((tick) => labelTick(axis, tick).replace("\u00a0", "")).join(" ");

test.each([
  ["accuracies", spread(0.93, 0.96), "0.93 0.935 0.94 0.945 0.95 0.955 0.96"],
  ["diverged trials", [...spread(0.05, 0.9), 600, 750, 900], "0 0.2 0.4 0.6 0.8 1 >1"],
  ["collapsed accuracies", [0.1, 0.11, ...spread(0.91, 0.96)], "<0.91 0.91 0.92 0.93 0.94 0.95 0.96"],
  ["outliers at both ends", [-1e9, ...spread(-3, 3), Infinity], "<-3 -3 -2 -1 0 1 2 3 >3"],
  ["many magnitudes", spread(-3, 1).map((power) => 10 ** power), "0.001 0.01 0.1 1 10"],
  ["a few values", [1, 2, 900], "1 10 100 1000"],
])("an axis for %s", (_, values, labels) => {
  expect(labelsOf(fitAxis(values))).toBe(labels);
});

test("the best result is never an outlier", () => {
  expect(placeOnAxis(fitAxis([...spread(100, 101), 3], [3]), 3)).toBe(3);
  expect(placeOnAxis(fitAxis([...spread(100, 101), 3]), 3)).toBe(99.8);
});
