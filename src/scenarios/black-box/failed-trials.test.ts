// @module-tag slow

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { type Point, pointAt, SAMPLERS, search } from "#ml/samplers/index.ts";
import { studyOf } from "./index.ts";

const space = ["x", "y"].map((name) => ({ name, type: "float", low: 0, high: 1 }) as const);
const NOT_FINITE = [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];

/** The best value, 0, lies at the edge of the region that has none. */
function cliff({ x, y }: Point): number {
  return Number(x) > 0.6 ? (NOT_FINITE[Math.floor(3 * Number(y))] as number) : 0.6 - Number(x) + Number(y);
}

function trialsOf(value: (point: Point) => number, trials: number) {
  const scenario = studyOf({ id: "cliff", space, direction: "maximize", optimum: undefined, value });
  const run = new Run({
    scenario,
    seed: 1,
    parameters: { sampler: "random", trials, workers: 3 },
    resources: {},
  });
  run.advance(20_000_000, Number.POSITIVE_INFINITY);
  return scenario.trials?.(run.world.nodes) ?? [];
}

test.each(SAMPLERS)("$id goes on after trials without a value, and evaluates each point once", (sampler) => {
  let calls = 0;
  const value = (point: Point): number => {
    calls++;
    return cliff(point);
  };
  const { trials, regret, best } = search({ id: "cliff", space, optimum: 0, value }, sampler, 40, 1);
  expect(calls).toBe(40);
  const isBeyond = trials.map(({ place }) => Number(pointAt(space, place)["x"]) > 0.6);
  expect(trials.map(({ state, value: result }) => state === "fail" && result === null)).toEqual(isBeyond);
  expect(isBeyond).toContain(true);
  expect(regret.at(-1)).toBe(cliff(best));
  expect(regret.at(-1)).toBeLessThan(0.4);
});

test("a study fails such a trial, and does not try its point again", () => {
  const trials = trialsOf(cliff, 30);
  expect(new Set(trials.map(({ params }) => params["x"])).size).toBe(30);
  expect(trials.map(({ state }) => state)).toEqual(
    trials.map(({ params }) => (Number(params["x"]) > 0.6 ? "fail" : "complete")),
  );
  expect(trials.filter(({ value }) => value === null).length).toBeGreaterThan(5);
});

test("a study in which every trial fails is an error", () => {
  expect(() => trialsOf(() => Number.NaN, 5)).toThrow(/every trial of cliff failed; at .* it gave NaN/);
});
