import { expect, test } from "vitest";
import { furtherPoint, nextPoint, rescuePoints } from "./next-point.ts";

const dimensionOf = (name) => ({
  spec: { name, type: "integer", min: 0, max: 100 },
  choices: undefined,
  isExplored: false,
});

/** Runs the search on a known loss until it rests, and gives the tried points with the best. A loss of Infinity is a wall. */
function search(start, lossOf, fields = {}) {
  let [centre, previous] = [start, undefined];
  const tried = [start];
  const probeOf = (values) => {
    const gain = Math.log(lossOf(centre) / lossOf(values));
    return gain === -Infinity
      ? { values, gain: null, kind: "wall" }
      : { values, gain, kind: gain > -0.03 ? "flat" : "worse" };
  };
  for (;;) {
    const next = nextPoint({
      ...{
        dimensions: Object.keys(start).map(dimensionOf),
        centre,
        previous,
        retries: [],
        isCautious: false,
        stepMax: 1,
      },
      probes: tried.filter((one) => one !== centre).map(probeOf),
      isOpen: (values) => !tried.some((one) => JSON.stringify(one) === JSON.stringify(values)),
      ...fields,
    });
    if (next === undefined) return { best: centre, tried: tried.slice(1) };
    tried.push(next);
    if (lossOf(next) < 0.96 * lossOf(centre)) [centre, previous] = [next, centre];
  }
}

test.each([
  ["a valley", { x: 10 }, ({ x }) => 1 + (x - 67) ** 2 / 500, 1.04, 7],
  ["a slope that ends in a wall", { x: 20 }, ({ x }) => (x > 63 ? Infinity : 1 + (63 - x) / 40), 1.2, 6],
  ["a slope that ends in a cliff", { x: 60 }, ({ x }) => (x < 40 ? 20 : 1 + (x - 40) / 60), 1.12, 6],
  ["a valley beyond a plateau", { x: 5 }, ({ x }) => 1 + Math.min(1, (x - 80) ** 2 / 400), 1.1, 9],
  [
    "two settings of which the smaller limits",
    { x: 10, y: 10 },
    ({ x, y }) => (60 / Math.min(x, y) + (x + y) / 120) / 2,
    1.05,
    20,
  ],
  [
    "a diagonal valley",
    { x: 20, y: 20 },
    ({ x, y }) => 1 + (x + y - 140) ** 2 / 5_000 + (x - y) ** 2 / 200,
    1.1,
    22,
  ],
  ["no effect", { x: 50 }, () => 1, 1, 4],
])("the search comes to rest near the best of %s", (_shape, start, lossOf, lossMax, trialsMax) => {
  const { best, tried } = search(start, lossOf);
  expect(lossOf(best)).toBeLessThanOrEqual(lossMax);
  expect(tried.length).toBeLessThanOrEqual(trialsMax);
});

test("a cautious search takes half steps, and crosses no plateau", () => {
  expect(
    search({ x: 50 }, () => 1, { isCautious: true }).tried.map(({ x }) => Math.round(Math.abs(x - 50) / 5)),
  ).toEqual([3, 2]);
});

test("a winner's move goes on in all of its variables", () => {
  const previous = { x: 10, y: 90 };
  const landscape = {
    dimensions: ["x", "y"].map(dimensionOf),
    centre: { x: 35, y: 65 },
    previous,
    stepMax: 1,
    isOpen: () => true,
  };
  expect(furtherPoint({ ...landscape, probes: [{ values: previous, gain: -0.5, kind: "worse" }] })).toEqual({
    x: 60,
    y: 40,
  });
});

test("no step is longer than the limit, also on a plateau", () => {
  expect(
    search({ x: 50 }, () => 1, { stepMax: 0.1 })
      .tried.slice(0, 4)
      .map(({ x }) => x),
  ).toEqual([60, 40, 70, 80]);
});

test("a rescue covers the range, the farthest values first", () => {
  const points = rescuePoints({
    dimensions: [dimensionOf("x")],
    centre: { x: 10 },
    isOpen: ({ x }) => x !== 60,
  });
  expect(points.map(({ x }) => x)).toEqual([80, 40, 20, 100, 0]);
});

test.each([
  ["steps together with one that has met a wall", {}, true],
  ["stays beside one whose gain was refused", { isRefused: true }, false],
])("a number without an effect %s", (_what, wall, isTried) => {
  const next = nextPoint({
    ...{ dimensions: ["x", "y"].map(dimensionOf), centre: { x: 50, y: 50 }, retries: [], stepMax: 1 },
    probes: [
      { values: { x: 75, y: 50 }, gain: 0.3, kind: "wall", ...wall },
      ...[25, 75].map((y) => ({ values: { x: 50, y }, gain: 0, kind: "flat" })),
    ],
    isOpen: ({ x, y }) => x !== 50 && y !== 50,
  });
  expect(next !== undefined).toBe(isTried);
});

test.each([
  ["small losses", { gain: -0.1, kind: "worse" }, 70],
  ["large losses", { gain: -0.5, kind: "worse" }, 62],
  ["walls", { gain: null, kind: "wall" }, 62],
])("a joint step between %s of single moves", (_what, single, x) => {
  const next = nextPoint({
    ...{ dimensions: ["x", "y"].map(dimensionOf), centre: { x: 50, y: 50 }, retries: [], stepMax: 1 },
    probes: [26, 74].flatMap((at) => [
      { values: { x: at, y: 50 }, ...single },
      { values: { x: 50, y: at }, gain: 0, kind: "flat" },
    ]),
    isOpen: (one) => one.x !== 50 && one.y !== 50,
  });
  expect(next).toEqual({ x, y: x });
});
