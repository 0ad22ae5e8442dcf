import { expect, test } from "vitest";
import { findAxisEndUs, placeIncidentLabels, placeLabels } from "./event-lanes.tsx";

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
      lefts.map((left) => ({ left, right: left + 28, text: "n2 leads term 1" })),
      1_000,
      7,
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
        const marks = [first, second, third].map((left) => ({
          left,
          right: left + 28,
          text: "n2 leads term 1",
        }));
        const labels = placeLabels(marks, 1_000, 7).flatMap((one) =>
          one ? { left: one.left, right: one.left + one.width } : [],
        );
        const edges = [...marks, ...labels]
          .sort((a, b) => a.left - b.left)
          .flatMap(({ left, right }) => [left, right]);
        const line = [0, ...edges, 1_000];
        expect(line).toEqual(line.toSorted((a, b) => a - b));
      }
});

test("a label is drawn whole, on at most two lines, or not at all", () => {
  const isDrawn = (widthPx: number) =>
    placeLabels(
      [{ left: 0, right: 28, text: "n2 is declared lost, and its work fails over" }],
      widthPx,
      7,
    )[0] !== undefined;
  expect([isDrawn(150), isDrawn(220)]).toEqual([false, true]);
});

test("an incident's texts move to where they fit whole", () => {
  const [problem, result] = [
    "Traffic rose to 1 000 requests a second.",
    "Fixed in 3 s. 457 requests failed.",
  ];
  const textsAt = (left: number, right: number, widthPx = 1_000) =>
    placeIncidentLabels([{ left, right, problem, result }], widthPx, 9)[0]?.map(({ text, isInside }) => [
      text,
      isInside,
    ]);
  expect(textsAt(300, 400)).toEqual([
    [problem, false],
    [result, false],
  ]);
  expect(textsAt(100, 200)).toEqual([[`${problem} ${result}`, false]]);
  expect(textsAt(50, 990)).toEqual([[`${problem} ${result}`, true]]);
  expect(textsAt(40, 80, 340)).toEqual([[result, false]]);
});
