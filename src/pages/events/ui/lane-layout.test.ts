import { expect, test } from "vitest";
import { binActivity, findAxisEndUs, placeLabels } from "./lane-layout.ts";

test("the axis holds the whole run, and leaves at most a second or a tenth of it empty", () => {
  for (const us of [4_000_001, 14_000_000, 99_500_000, 100_000_001, 3_601_000_000]) {
    expect(findAxisEndUs(us)).toBeGreaterThanOrEqual(us);
    expect(findAxisEndUs(us) - us).toBeLessThan(Math.max(1_000_000, us / 10));
  }
  expect(findAxisEndUs(0)).toBe(4_000_000);
});

test("a label takes the gap after its mark, or a wider one before it", () => {
  const sides = (...lefts: number[]) =>
    placeLabels(
      lefts.map((left) => ({ left, right: left + 28 })),
      1_000,
    ).map((label) => label?.textAlign);
  expect(sides(20)).toEqual(["left"]);
  expect(sides(950)).toEqual(["right"]);
  expect(sides(500, 530, 560)).toEqual(["right", undefined, "left"]);
});

test("no label covers a mark, another label or the lane's edge, wherever three marks stand", () => {
  const places = [0, 30, 140, 330, 480, 700, 880, 972];
  for (const [at, first] of places.entries())
    for (const [next, second] of places.slice(at + 1).entries())
      for (const third of places.slice(at + next + 2)) {
        const marks = [first, second, third].map((left) => ({ left, right: left + 28 }));
        const labels = placeLabels(marks, 1_000).flatMap((one) =>
          one ? { left: one.left, right: one.left + one.width } : [],
        );
        const edges = [...marks, ...labels]
          .sort((a, b) => a.left - b.left)
          .flatMap(({ left, right }) => [left, right]);
        const line = [0, ...edges, 1_000];
        expect(line).toEqual(line.toSorted((a, b) => a - b));
      }
});

test("joined bars keep every step", () => {
  const density = { binUs: 100_000, counts: Uint32Array.of(1, 3, 0, 8, 2) };
  expect(binActivity(density, 600_000, 3)).toEqual({ total: 14, stepUs: 200_000, shares: [0.5, 1, 0.25] });
});
