import { describe, expect, test } from "vitest";
import type { Criterion, Target } from "../criteria/criterion.ts";
import { evaluate, jobKey, planJobs } from "./evaluate.ts";
import { tally } from "./tally.ts";

const LAST = { stage: 4, flags: {} };

const criterion: Criterion = {
  id: "example",
  title: "Example",
  method: "",
  phase: 1,
  kind: "simulated",
  unit: "ms",
  target: { comparison: "<", value: 5 },
  flags: [],
  experiment: { id: "example", setup: { parameters: {}, plan: "" }, measure: () => ({}) },
  sample: ({ ms = null }) => ms,
  combine: "max",
  shownAt: { seconds: 1, page: "overview" },
};

/** `values` are the readings of the planned jobs, in their order. */
function verdictOf(changes: Partial<Criterion>, seeds: number, values: readonly (number | null)[]) {
  const changed = { ...criterion, ...changes };
  const jobs = planJobs([changed], LAST, seeds).slice(0, values.length);
  return evaluate(
    changed,
    LAST,
    seeds,
    new Map(jobs.map((job, at) => [jobKey(job), { ms: values[at] ?? null }])),
  );
}

describe("a verdict", () => {
  test.each<[Target["comparison"], boolean[]]>([
    ["<", [true, false, false]],
    ["<=", [true, true, false]],
    ["=", [false, true, false]],
    [">=", [false, true, true]],
    [">", [false, false, true]],
  ])("compares with %s", (comparison, met) => {
    expect([4, 5, 6].map((ms) => verdictOf({ target: { comparison, value: 5 } }, 1, [ms])?.met)).toEqual(met);
  });

  test("combines the seeds", () => {
    const values = (["min", "median", "mean", "max", "sum"] as const).map(
      (combine) => verdictOf({ combine }, 3, [9, 1, 2])?.value,
    );
    expect(values).toEqual([1, 2, 4, 9, 12]);
  });

  test("waits for every seed, and is missed when one has no value", () => {
    expect(verdictOf({}, 2, [1])).toBeUndefined();
    for (const missing of [null, Number.NaN])
      expect(verdictOf({}, 2, [1, missing])).toMatchObject({ samples: 2, value: null, met: false });
  });

  test("pairs each seed with its own baseline", () => {
    const sample: Criterion["sample"] = (now, before) => Number(before["ms"]) - Number(now["ms"]);
    expect(verdictOf({ baselineStage: 0, sample, combine: "min" }, 2, [1, 10, 20, 23])?.value).toBe(3);
  });
});

test("static and model criteria are counted apart", () => {
  const kinds = ["simulated", "simulated", "static", "model", "model"] as const;
  expect(tally(kinds.map((kind, at) => ({ kind, met: at % 2 === 0 })))).toEqual({
    measured: { met: 1, total: 2 },
    standIns: { met: 2, total: 3 },
  });
});

test("criteria share the jobs of an experiment, and a static one needs one seed", () => {
  expect(planJobs([criterion, { ...criterion, id: "other" }], LAST, 3)).toHaveLength(3);
  expect(planJobs([{ ...criterion, kind: "static" }], LAST, 3)).toHaveLength(1);
});
