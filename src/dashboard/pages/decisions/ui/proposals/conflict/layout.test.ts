import { expect, test } from "vitest";
import { fitAxis, placeLabels } from "./layout.ts";

test("a required label finds room among close points, clear of a handle, where another is left out", () => {
  const frame = { x: 0, y: 0, width: 400, height: 300 };
  const handle = { x: 100, y: 95, width: 200, height: 22 };
  const neighbours = [
    [170, 150],
    [230, 150],
    [200, 132],
    [200, 168],
  ].map(([x, y]) => ({ at: { x, y }, text: "1", unknown: null, isRequired: false }));
  const placeOf = (isRequired: boolean) =>
    placeLabels(
      [{ at: { x: 200, y: 150 }, text: "in force: 16", unknown: null, isRequired }, ...neighbours],
      frame,
      [],
      { handles: [handle], size: 13 },
    )[0];
  expect(placeOf(false)).toBeUndefined();
  expect(placeOf(true).y).toBeGreaterThan(168 + 13);
});

test("an axis fits its levels, and a far limit lies beyond a break, where it can still be moved", () => {
  const axis = fitAxis([26, 34], 150, 500, 0);
  expect(axis.ticks).toEqual([0, 10, 20, 30, 40]);
  expect(axis.placeOf(34)).toBeLessThan(250);
  expect(axis.placeOf(150)).toBeLessThan(axis.breakPlace);
  expect([30, 145, 155].map((level) => axis.levelAt(axis.placeOf(level)))).toEqual([30, 145, 155]);
  expect(axis.levelAt(-Infinity)).toBe(200);
  expect(fitAxis([108], 150, 500, 0).breakPlace).toBeUndefined();
});
