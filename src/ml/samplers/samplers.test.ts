// @module-tag slow
// What samplers do with running, failed and infinitely bad trials.

import { describe, expect, test } from "vitest";
import { createPrng, ensure } from "#beam/base/index.ts";
import { SAMPLERS } from "./samplers.ts";
import { pointAt, type Space } from "./space.ts";
import { type Trial, unresolvedFailures } from "./trial.ts";

const PLANE: Space = ["x", "y"].map((name) => ({ name, type: "float", low: -5, high: 5 }));
const GRID: Space = ["x", "y"].map((name) => ({ name, type: "int", low: 1, high: 8 }));

type Outcome = (x: number, y: number) => number | "fail" | "running";

const bowl = (x: number, y: number): number => (x - 1) ** 2 + (y - 1) ** 2;

/** The given trials followed by `count` more. */
function study(
  id: string,
  space: Space,
  count: number,
  outcome: Outcome,
  before: readonly Trial[] = [],
): Trial[] {
  const sampler = ensure(
    SAMPLERS.find((one) => one.id === id),
    id,
  );
  const trials = [...before];
  for (let i = 0; i < count; i++) {
    const place = sampler.suggest(space, trials, createPrng("p", 0, trials.length));
    const { x, y } = pointAt(space, place);
    const value = outcome(x as number, y as number);
    trials.push(
      typeof value === "number" ? { place, state: "complete", value } : { place, state: value, value: null },
    );
  }
  return trials;
}

const gridPoints = (trials: readonly Trial[]): string[] =>
  trials.map(({ place }) => Object.values(pointAt(GRID, place)).join());
const failures = (trials: readonly Trial[]): Trial[] => trials.filter(({ state }) => state === "fail");

describe.each(SAMPLERS.map(({ id }) => id))("%s", (id) => {
  test("sends eight parallel workers to eight points of a grid", () => {
    const known = study(id, GRID, 10, (x, y) => (x - 3) ** 2 + (y - 6) ** 2);
    expect(new Set(gridPoints(study(id, GRID, 8, () => "running", known).slice(10))).size).toBe(8);
  });

  test("does not repeat a failed point", () => {
    const trials = study(id, GRID, 40, (x, y) => ((x + y) % 3 === 0 ? "fail" : (x - 3) ** 2 + (y - 6) ** 2));
    const failed = gridPoints(failures(trials));
    expect(failed.length).toBeGreaterThan(0);
    expect(failed).toEqual([...new Set(failed)]);
  });

  test("uses up a grid before repeating a point, and then still answers", () => {
    const points = gridPoints(study(id, GRID, 66, () => "running", study(id, GRID, 10, bowl)).slice(10));
    expect(new Set(points.slice(0, 64)).size).toBe(64);
    expect(points.slice(64).filter((point) => /^[1-8],[1-8]$/.test(point))).toHaveLength(2);
  });
});

test("gp keeps parallel workers apart in a continuous space", () => {
  const places = study("gp", PLANE, 8, () => "running", study("gp", PLANE, 25, bowl))
    .slice(25)
    .map(({ place }) => place);
  for (const [i, [x = 0, y = 0]] of places.entries())
    for (const [u = 0, v = 0] of places.slice(0, i))
      expect(Math.hypot(x - u, y - v)).toBeGreaterThanOrEqual(0.01);
});

test("gp learns where trials fail and finds the best point outside that region", () => {
  const trials = study("gp", PLANE, 50, (x, y) => (x > 0 ? "fail" : bowl(x, y)));
  expect(failures(trials.slice(30)).length).toBeLessThan(10);
  expect(Math.min(...trials.flatMap(({ value }) => value ?? []))).toBeLessThan(1.5);
});

test("tpe ignores failed trials when it models the space, as Optuna does", () => {
  const trials = study("tpe", PLANE, 40, (x, y) => (x > 0 ? "fail" : bowl(x, y)));
  expect(failures(trials.slice(25)).length).toBeGreaterThan(13);
});

test.each(["tpe", "gp", "cmaes"])("%s converges when half of the plane is infinite", (id) => {
  const trials = study(id, PLANE, 30, (x, y) => (x < 0 ? Number.POSITIVE_INFINITY : bowl(x, y)));
  expect(Math.min(...trials.map(({ value }) => value as number))).toBeLessThan(0.2);
});

test("a failure is not held against a point whose retry succeeded", () => {
  const failed = (at: number): Trial => ({ place: [at], state: "fail", value: null });
  expect(
    unresolvedFailures([failed(0.1), failed(0.2), { place: [0.1], state: "complete", value: 1 }]),
  ).toEqual([failed(0.2)]);
});
