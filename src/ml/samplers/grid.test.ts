import * as fc from "fast-check";
import { expect, it } from "vitest";
import { checkSpace, pointAt, type Space } from "./index.ts";
import type { NumberParameter } from "./parameter.ts";
import { countOf } from "./space.ts";

function pointsOf(space: Space) {
  const count = countOf(space[0] as NumberParameter);
  return Array.from({ length: count }, (_, i) => pointAt(space, [(i + 0.5) / count, 0]));
}

const range = (low: number, high: number, step: number) =>
  ({ name: "x", type: "float", low, high, step }) as const;

it("a decimal range gives exactly the decimals that a person would write", async () => {
  const whole = (min: number, max: number) => fc.integer({ min, max });
  const lows = fc.oneof(whole(-60, 5), whole(-1e9, 1e9));
  await fc.assert(
    fc.property(lows, whole(1, 30), whole(0, 60), whole(-12, 3), (low, step, steps, exponent) => {
      const decimal = (units: number): number => Number(`${units}e${exponent}`);
      const points = pointsOf([range(decimal(low), decimal(low + steps * step), decimal(step))]);
      expect(points.map(({ x }) => x)).toEqual(
        Array.from({ length: steps + 1 }, (_, i) => decimal(low + i * step)),
      );
    }),
    { seed: 1, numRuns: 500 },
  );
});

it("a step that is no decimal hits 0 and stays in its range", () => {
  const values = pointsOf([range(-5 / 7, 2 / 7, 1 / 7)]).map(({ x }) => x);
  expect([values.length, values[5], values.at(-1)]).toEqual([8, 0, 2 / 7]);
  expect(pointsOf([range(1e-12, 1, 0.5)])[0]).toEqual({ x: 1e-12 });
});

it.each([
  [range(-0.3, 0, 0.1), 0, 3],
  [range(0, 0.5, 0.1), 0.1 + 0.2, 3],
  [range(0, 1, 1 / 3), 1 / 3, 1],
])("a condition on %j being %d holds at that value alone", (parent, value, index) => {
  const points = pointsOf([parent, { name: "y", type: "int", low: 1, high: 2, when: { x: [value] } }]);
  expect(points.flatMap((point, i) => ("y" in point ? [i] : []))).toEqual([index]);
});

it("refuses more than 1,000 parameters, and a grid that cannot be counted", () => {
  const spaceOf = (length: number) =>
    Array.from({ length }, (_, i) => ({ ...range(0, 1, 0.5), name: `x${i}` }));
  checkSpace(spaceOf(1_000));
  expect(() => checkSpace(spaceOf(1_001))).toThrow("it has 1001 parameters; the limit is 1000");
  expect(() => checkSpace([range(0, 1, 1e-300)])).toThrow("step too small");
});
