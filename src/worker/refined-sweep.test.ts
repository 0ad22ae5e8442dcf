import { expect, it } from "vitest";
import { pickValueBetween, suggestedValues } from "#analysis/experiments/suggested-values.ts";
import { planSweep } from "#analysis/experiments/sweep.ts";
import { answerSweep } from "#analysis/experiments/sweep-answer.ts";
import { runRefinedSweep } from "./experiments.ts";

const RANGE = { current: 5, min: 1, max: 100, isWhole: true };
const WORKERS = {
  kind: "variable",
  name: "workers",
  setting: "app.workers",
  ...RANGE,
  suggested: suggestedValues(RANGE, true),
};
const RUN = { scenario: "app", parameters: {}, defects: [], inputs: [], untilUs: 9e6, seeds: [1, 2] };
const result = (id, value, atMost) => ({
  id,
  title: id,
  unit: "",
  kind: "total",
  better: "lower",
  value,
  limit: { atMost },
});

/** Sweeps a made-up service, whose results are a function of the number of workers. */
async function sweep(resultsOf, { values, factor = WORKERS, stopsAfter = Infinity } = {}) {
  const ran = [];
  const first = planSweep({ ...RUN, vary: [{ name: "workers", values }] }, [factor]).value;
  const { plan, runs } = await runRefinedSweep(first, async (_plan, jobs) =>
    jobs.slice(0, stopsAfter).map(({ values, order: { seed } }) => {
      ran.push(`${values}/${seed}`);
      const figures = new Proxy({}, { get: () => null });
      const outcome = {
        violation: null,
        missedInputs: [],
        lost: [],
        figures,
        results: resultsOf(values[0] ?? 5),
      };
      return { values, seed, outcome, error: null };
    }),
  );
  const { points } = answerSweep(plan, runs);
  const meeting = points.filter(({ verdict }) => verdict === "every_seed").map(({ values }) => values[0]);
  return { plan, runs, ran, meeting, tried: plan.varied[0].values };
}

it.each([3, 7, 12, 20, 45, 80])(
  "finds a narrow optimum near %i, which the first values miss",
  async (best) => {
    const late = (workers) => [result("late", Math.abs(Math.log(workers / best)), 0.1)];
    expect((await sweep(late, { values: WORKERS.suggested })).meeting).toEqual([]);
    const { meeting, ran, plan, runs } = await sweep(late);
    expect(meeting).not.toEqual([]);
    expect(new Set(ran).size).toBe(ran.length);
    expect(runs.map(({ values, seed }) => [values, seed])).toEqual(
      plan.jobs.map(({ values, order }) => [values, order.seed]),
    );
  },
);

it("finds a window of five good values among 200, and gives up where none is good", async () => {
  const range = { ...RANGE, max: 200 };
  const factor = { ...WORKERS, ...range, suggested: suggestedValues(range, true) };
  for (let best = 1; best <= 200; best += 11) {
    const { meeting } = await sweep((workers) => [result("late", Math.abs(workers - best), 2)], { factor });
    expect(meeting, `around ${best}`).not.toEqual([]);
  }
  const { tried } = await sweep((workers) => [result("late", 1 + Math.abs(workers - 90), 0)], { factor });
  expect(tried.length).toBeLessThanOrEqual(20);
});

it("looks between a value that misses the objective and one that breaks a constraint", async () => {
  const { meeting } = await sweep((workers) => [
    result("late", 1_000 / workers, 100),
    result("cost", workers, 13),
  ]);
  expect(meeting).not.toEqual([]);
});

it("leaves no gap above a factor of two beside the best value", async () => {
  const range = { current: 750, min: 1, max: 100_000 };
  const factor = { ...WORKERS, ...range, isWhole: false, suggested: suggestedValues(range, true) };
  const distance = (value) => Math.abs(Math.log(value / 30));
  const { tried } = await sweep((value) => [result("late", distance(value), 100)], { factor });
  const at = tried.indexOf(tried.toSorted((a, b) => distance(a) - distance(b))[0]);
  expect(Math.max(tried[at] / tried[at - 1], tried[at + 1] / tried[at])).toBeLessThanOrEqual(2);
});

it.each([
  ["a setting that refuses some values", { factor: { ...WORKERS, hasInvalidValues: true } }],
  ["a sweep that was stopped", { stopsAfter: 15 }],
])("adds no values to %s", async (_, options) => {
  const { tried } = await sweep((workers) => [result("late", Math.abs(workers - 12), 0)], options);
  expect(tried).toEqual(WORKERS.suggested);
});

it.each([
  [5, 16, true, 9],
  [4, 5, true, undefined],
  [0.2, 0.4, false, 0.3],
  [-4, 0, true, -2],
  [1_000, 2_000, false, 1_400],
])("picks a round value between %d and %d", (low, high, isWhole, value) => {
  expect(pickValueBetween(low, high, { isWhole })).toBe(value);
});
