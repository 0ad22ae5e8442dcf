import { expect, test } from "vitest";
import { figureAxis, nearestStop, variableAxis } from "./scales.ts";
import { isFigureLeft } from "./search-layout.ts";

test.each([
  { type: "integer", min: 1, max: 32, scale: "log", initial: 2 },
  { type: "integer", min: -500, max: 9_999, initial: 17 },
  { type: "float", min: 0, max: 0.99, initial: 0.9 },
  { type: "float", min: 0.013, max: 0.017, initial: 0.015 },
  { type: "float", min: 0.000_01, max: 1, scale: "log", initial: 0.4 },
  { type: "categorical", choices: ["a", 2, "c"], initial: 2 },
  { type: "boolean", initial: true },
])("the handle stops only at allowed values, the current one among them: $type $min", (given) => {
  const spec = { name: "x", ...given };
  const axis = variableAxis(spec, [spec.initial], []);
  expect(axis.stops.length).toBeGreaterThan(spec.min === undefined ? 1 : 30);
  expect(axis.stops).toContain(spec.initial);
  for (const stop of axis.stops) {
    expect(nearestStop(axis, axis.shareOf(stop))).toBe(stop);
    expect(String(stop).length).toBeLessThan(8);
    if (spec.min !== undefined) expect(stop >= spec.min && stop <= spec.max).toBe(true);
    if (spec.type === "integer") expect(Number.isInteger(stop)).toBe(true);
  }
});

test.each([[[]], [[0]], [[3.2, 3.200_000_000_000_000_6]], [[-5, -4]], [[30, 3_000]], [[0, 1e9]]])(
  "an axis for %j holds its figures and has distinct ticks",
  (figures) => {
    const { yOf, ticks } = figureAxis(figures, { top: 0, bottom: 80, mayBeLog: true });
    expect(ticks.length).toBeGreaterThan(0);
    expect(new Set(ticks.map((tick) => tick.toPrecision(4))).size).toBe(ticks.length);
    for (const figure of figures) expect(yOf(figure) > 0 && yOf(figure) <= 80).toBe(true);
  },
);

test("a figure gives way to that of a value at the right edge, which stands on its left", () => {
  expect([isFigureLeft(260, 335, [40, 340]), isFigureLeft(335, 260, [40, 340])]).toEqual([true, true]);
  expect(isFigureLeft(160, 235, [40, 340])).toBe(false);
});
