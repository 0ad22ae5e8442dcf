import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { nextOpenUnit } from "#beam/numeric/index.ts";
import { climb, type Slope } from "./climb.ts";
import { lnExpectedImprovement } from "./expected-improvement.ts";
import { expectAt, processOf } from "./gaussian-process.ts";
import { tamed } from "./gp.ts";
import { squaresBetween } from "./matern.ts";
import { likeliestSettings, likelihoodAt } from "./process-settings.ts";

const AXES = [false, false, true];
const COUNT = 12;
const source = createPrng("gaussian-process");
const ROWS = Float64Array.from({ length: COUNT * AXES.length }, (_, i) =>
  AXES[i % AXES.length] === true ? Math.floor(3 * nextOpenUnit(source)) : nextOpenUnit(source),
);
const VALUES = Float64Array.from({ length: COUNT }, (_, i) => {
  const [x = 0, y = 0, choice = 0] = ROWS.subarray(i * AXES.length);
  return (x - 0.4) ** 2 + x * y - 0.3 * choice;
});
const SETTINGS = { scales: Float64Array.of(4, 9, 1), noise: 1e-6 };

/** The gradient by central finite differences. */
function measuredSlope(at: readonly number[], heightAt: (place: Float64Array) => number): readonly number[] {
  const little = 1e-5;
  return at.map((_, axis) => {
    const [up, down] = [little, -little].map((way) =>
      heightAt(Float64Array.from(at, (coordinate, i) => coordinate + (i === axis ? way : 0))),
    );
    return ((up as number) - (down as number)) / (2 * little);
  });
}

function expectSame(slope: ArrayLike<number>, measured: readonly number[], axes = measured.length): void {
  for (let i = 0; i < axes; i++) {
    const size = Math.max(1, Math.abs(measured[i] as number));
    expect(((slope[i] as number) - (measured[i] as number)) / size).toBeCloseTo(0, 4);
  }
}

describe("a Gaussian process", () => {
  const process = processOf(AXES, SETTINGS, ROWS, VALUES);

  test("knows what it was told, and is unsure far from it", () => {
    for (let i = 0; i < COUNT; i++) {
      const { mean, variance } = expectAt(process, ROWS.subarray(i * AXES.length, (i + 1) * AXES.length));
      expect(mean).toBeCloseTo(VALUES[i] as number, 3);
      expect(variance / process.swing).toBeLessThan(1e-4);
    }
    expect(expectAt(process, [50, 50, 0]).variance).toBeCloseTo(process.swing, 6);
  });

  test("has the slopes that one measures, also of the improvement to expect", async () => {
    const coordinate = fc.double({ min: 0.02, max: 0.98, noNaN: true });
    await fc.assert(
      fc.property(
        coordinate,
        coordinate,
        fc.nat(2),
        fc.double({ min: -3, max: 1, noNaN: true }),
        (x, y, choice, least) => {
          const at = [x, y, choice];
          const { meanSlope } = expectAt(process, at);
          expectSame(
            meanSlope,
            measuredSlope(at, (place) => expectAt(process, place).mean),
            2,
          );
          const gain = (place: ArrayLike<number>): Slope =>
            lnExpectedImprovement(least, expectAt(process, place));
          if (expectAt(process, at).variance < 1e-4 * process.swing) return;
          expectSame(
            gain(at).slope,
            measuredSlope(at, (place) => gain(place).height),
            2,
          );
        },
      ),
    );
  });

  test("is fitted along the slope of its likelihood, which ends higher than it began", () => {
    const squares = squaresBetween(AXES, ROWS, COUNT);
    const heightAt = (logs: Float64Array): number => likelihoodAt(logs, squares, VALUES).height;
    const usual = [-1, -0.3, 0.4, -6];
    expectSame(likelihoodAt(Float64Array.from(usual), squares, VALUES).slope, measuredSlope(usual, heightAt));
    const { scales, noise } = likeliestSettings(AXES, ROWS, VALUES);
    const found = Float64Array.of(...scales.map((scale) => -0.5 * Math.log(scale)), Math.log(noise));
    expect(heightAt(found)).toBeGreaterThan(heightAt(Float64Array.of(-1, -1, -1, -10)));
  });
});

test("a climb ends on the top, or at the edge below it", () => {
  const slopeAt = ([x = 0, y = 0]: Float64Array): Slope => ({
    height: -((x - 0.3) ** 2) - 100 * (y - 2) ** 2,
    slope: [-2 * (x - 0.3), -200 * (y - 2)],
  });
  const [x = 0, y = 0] = climb([0.9, 0.1], slopeAt, { firstStep: 0.1, steps: 60, range: [0, 1] });
  expect(x).toBeCloseTo(0.3, 4);
  expect(y).toBe(1);
});

test("tamed values keep their order, whatever they are, and the better half its distances", async () => {
  const sorted = fc
    .array(fc.double({ noNaN: true }), { minLength: 2, maxLength: 30 })
    .map((values) => values.sort((a, b) => (a < b ? -1 : Number(a > b))));
  await fc.assert(
    fc.property(sorted, (values) => {
      const tame = tamed(values);
      for (const [i, value] of tame.entries()) {
        expect(Number.isFinite(value)).toBe(true);
        if (i > 0) expect(value).toBeGreaterThanOrEqual(tame[i - 1] as number);
      }
    }),
  );
  const [first = 0, second = 0, third = 0] = tamed([1, 2, 4, 5, 6, 1e300]);
  expect((second - first) / (third - second)).toBeCloseTo(1 / 2, 12);
});
