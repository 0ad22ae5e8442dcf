import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { median } from "#beam/numeric/index.ts";
import {
  beatsChance,
  importancesOf,
  isAsGood,
  OBJECTIVES,
  OPTUNA,
  type OptunaFigures,
  type Point,
  pointAt,
  SAMPLERS,
  search,
  standingOf,
  type Trial,
  type TrialState,
} from "./index.ts";

const objective = (id: string) => {
  const found = OBJECTIVES.find((one) => one.id === id);
  if (found === undefined) throw new Error(`no objective ${id}`);
  return found;
};
/** Five points of each objective and their values, worked out by an independent implementation in double precision. */
const GOLDEN: Readonly<Record<string, readonly (readonly [Point, number])[]>> = JSON.parse(
  readFileSync(new URL("golden-points.json", import.meta.url), "utf8"),
);

test.each(Object.entries(GOLDEN))("%s has the values of the reference", (id, points) => {
  for (const [point, value] of points) expect(objective(id).value(point) / value).toBeCloseTo(1, 11);
});

test.each(OBJECTIVES)(
  "$id is nowhere below its optimum, and every place in the cube is a point",
  async ({ space, value, optimum }) => {
    const place = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), {
      minLength: space.length,
      maxLength: space.length,
    });
    await fc.assert(
      fc.property(place, (coordinates) => {
        const result = value(pointAt(space, coordinates));
        expect(result).toBeGreaterThanOrEqual(optimum - 1e-9);
        expect(Number.isFinite(result)).toBe(true);
      }),
    );
  },
);

const trial = (dimensions: number) =>
  fc.record({
    place: fc.array(fc.double({ min: 0, max: 1, noNaN: true }), {
      minLength: dimensions,
      maxLength: dimensions,
    }),
    state: fc.constantFrom<TrialState>("running", "complete", "pruned", "fail"),
    value: fc.option(fc.double({ noNaN: true })),
  });

describe.each(SAMPLERS)("$id", (sampler) => {
  test.each(["branin2", "cond9"])(
    "stays in the cube of %s, whatever the trials say, and keeps nothing",
    async (id) => {
      const { space } = objective(id);
      await fc.assert(
        fc.property(fc.array(trial(space.length), { maxLength: 60 }), (trials) => {
          const place = sampler.suggest(space, trials, createPrng("test"));
          expect(place).toHaveLength(space.length);
          for (const coordinate of place) expect(coordinate >= 0 && coordinate <= 1).toBe(true);
          expect(sampler.suggest(space, trials, createPrng("test"))).toEqual(place);
        }),
        { numRuns: 50 },
      );
    },
  );

  test("never forgets its best", () => {
    const { regret } = search(objective("branin2"), sampler, 60, 7);
    expect([...regret].sort((a, b) => b - a)).toEqual(regret);
  });
});

/** The regret of each seed after `trials` trials. Deterministic. */
const regretsOf = (id: string, on: string, seeds: number, trials = 100) => {
  const sampler = SAMPLERS.find((one) => one.id === id);
  if (sampler === undefined) throw new Error(`no sampler ${id}`);
  return Array.from(
    { length: seeds },
    (_, seed) => search(objective(on), sampler, trials, seed).regret.at(-1) ?? 0,
  );
};

test.each(["hill_climb", "halving", "tpe", "cmaes"])("%s beats chance on smooth ground, by far", (id) => {
  const [ours, byChance] = [regretsOf(id, "sphere5", 10), regretsOf("random", "sphere5", 10)];
  expect(median(ours)).toBeLessThan(median(byChance) / 4);
  expect(beatsChance("sphere5", ours, byChance)).toBe(true);
});

test.each(["sphere5", "branin2"])("gp is ahead of tpe on %s with a third of the trials", (on) => {
  expect(median(regretsOf("gp", on, 5, 33))).toBeLessThan(median(regretsOf("tpe", on, 5)));
});

// Only a subset, because all gates take minutes. `mabeam optimise --gates` runs them all.
test.each([
  ["tpe", "branin2"],
  ["tpe", "mixed7"],
  ["cmaes", "branin2"],
  ["cmaes", "levy8"],
])("%s is as good as Optuna's on %s", (id, on) => {
  const figures = OPTUNA[id] as OptunaFigures;
  expect(standingOf(figures, on, 100, median(regretsOf(id, on, 10)))).toBe("reached");
});

test("whoever is far off in two places may still be as good, in three not", () => {
  expect(isAsGood(["reached", "near", "near", "reached"])).toBe(true);
  expect(isAsGood(["near", "near", "near"])).toBe(false);
  expect(isAsGood(["reached", "missed"])).toBe(false);
});

describe("importances", () => {
  const space = [0, 1, 2].map((i) => ({ name: `x${i}`, type: "float" as const, low: 0, high: 1 }));
  const trialsWith = (value: (place: readonly number[]) => number, count: number): readonly Trial[] => {
    const source = createPrng("importances");
    return Array.from({ length: count }, () => {
      const place = space.map(() => source.nextUnit());
      return { place, state: "complete", value: value(place) };
    });
  };

  test("find the parameter that decides, and share out one whole", () => {
    const trials = trialsWith(([x = 0, y = 0]) => Math.abs(x - 0.3) + 0.2 * y, 100);
    const [first = 0, second = 0, third = 0] = importancesOf(space, trials) ?? [];
    expect(first + second + third).toBeCloseTo(1, 12);
    expect(first).toBeGreaterThan(0.6);
    expect(second).toBeGreaterThan(third);
  });

  test("are not guessed from a few trials", () => {
    expect(
      importancesOf(
        space,
        trialsWith(([x = 0]) => x, 9),
      ),
    ).toBeUndefined();
  });
});
