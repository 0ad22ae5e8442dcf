// Ticks and their labels.
import { expect, test } from "vitest";
import { decadeTicks, labelledMarks, tickText, timeTicks } from "./ticks.ts";

test("time ticks are round and inside the span", () => {
  expect(timeTicks(3, 63, 6)).toEqual([10, 20, 30, 40, 50, 60]);
  expect(timeTicks(0, 1.2, 6)).toEqual([0, 0.2, 0.4, 0.6, 0.8, 1, 1.2]);
  expect(timeTicks(0, 86_400, 4)).toEqual([0, 21_600, 43_200, 64_800, 86_400]);
});

test("decade ticks enclose the values", () => {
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
