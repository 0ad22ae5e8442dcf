import { expect, test } from "vitest";
import { placeLabels } from "./layout.ts";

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
      [handle],
    )[0];
  expect(placeOf(false)).toBeUndefined();
  expect(placeOf(true).y).toBeGreaterThan(168 + 13);
});
