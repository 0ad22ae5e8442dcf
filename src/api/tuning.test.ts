// @module-tag slow
// The tuning loop, through plans and users' features. Further cases are in tuning-*.long.test.ts.

import { expect, test } from "vitest";
import { featureWith, openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";

const parameters = { nodes: 3 };
const sorted = (values) => values.toSorted((a, b) => a - b);

test("a harmful proposal runs on one node of three, is stopped early and rejected", async () => {
  const { at, until, published } = await openTuned([workFeature()], {
    parameters,
    faults: "at 2 s: propose size = 90",
  });
  at(3);
  expect(sorted(published("work.size"))).toEqual([20, 20, 90]);
  const { results, trials } = until(5.5, ({ states }) => states[0] === "rejected");
  expect(results).toEqual(["vote harmful"]);
  expect(trials[0].candidate).toBeGreaterThan(600);
  expect(published("work.size")).toEqual([20, 20, 20]);
});

test("a trial node that is cut off returns to the agreed value, also without its tuning server", async () => {
  const faults = [
    "at 2 s: propose size = 10",
    "at 3 s: split into n1 | n2 | n3",
    ...[1, 2, 3].map((node) => `at 3 s: hang n${node}:tuning_server`),
  ];
  const { at, published } = await openTuned([workFeature()], { parameters, faults });
  at(3.5);
  expect(sorted(published("work.size"))).toEqual([10, 20, 20]);
  at(5.1);
  expect(published("work.size")).toEqual([20, 20, 20]);
});

test("a forced change that does harm is rolled back with an alert, although the load surges", async () => {
  const faults = ["at 4 s: force size = 90", "at 4.2 s: configure work.load = 5"];
  const { until, at, run, published } = await openTuned([workFeature({ load: "work.jobs" })], {
    parameters,
    faults,
  });
  const { rollbacks } = until(11, ({ states }) => states[0] === "rolled_back");
  expect(rollbacks).toMatchObject([{ values: { size: 90 }, restored: { size: 20 } }]);
  expect(at(run.world.nowUs / 1e6 + 1.5).alerts).toMatchObject([{ rule: "change_rolled_back" }]);
  expect(published("work.size")).toEqual([20, 20, 20]);
});

test("configure wins over a variable that is frozen or has a narrower range", async () => {
  const faults = [
    "at 1 s: configure work.size = 150",
    "at 2.5 s: configure work.size = 15",
    "at 4 s: freeze size",
    "at 4.2 s: configure work.size = 12",
  ];
  const { at, published } = await openTuned([workFeature()], { parameters: { nodes: 2 }, faults });
  for (const [seconds, size, agreed] of [
    [2.4, 150, 20],
    [3.9, 15, 15],
    [5.6, 12, 15],
  ]) {
    expect(at(seconds).values.size).toBe(agreed);
    expect(published("work.size")).toEqual([size, size]);
  }
});

test("of two proposals that are safe only alone, the second goes stale", async () => {
  const cost = (workers, bufferMb) =>
    workers * bufferMb > 1000 ? 1000 : 100 / Math.sqrt(workers * bufferMb);
  const range = { type: "integer", min: 1, max: 128, initial: 8 } as const;
  const memory = featureWith(
    { name: "workers", ...range, measure: (workers, { variables }) => cost(workers, variables.buffer_mb) },
    { name: "buffer_mb", ...range, measure: (bufferMb, { variables }) => cost(variables.workers, bufferMb) },
  );
  const faults = ["at 2 s: propose workers = 100", "at 2 s: propose buffer_mb = 100"];
  const { states, values } = (await openTuned([memory], { parameters, faults })).at(5);
  expect(states.toSorted()).toEqual(["settled", "stale"]);
  expect(values.workers * values.buffer_mb).toBe(800);
});

test("a change that harms one agent of ten far more than it helps the others is refused", async () => {
  const measure = (isShort, { agentIndex }) => (!isShort ? 1 : agentIndex === 7 ? 100 : 0.99);
  const feature = featureWith({ name: "short_timeout", type: "boolean", initial: false, measure });
  const options = {
    parameters: { nodes: 2, agentsPerNode: 5 },
    faults: "at 2 s: propose short_timeout = true",
  };
  expect((await openTuned([feature], options)).at(3)).toMatchObject({
    states: ["rejected"],
    results: ["vote worse"],
  });
  const trimming = await openTuned([feature], { ...options, defects: ["tuning_trims_harm"] });
  trimming.run.advance(3_000_000, Number.POSITIVE_INFINITY);
  expect(trimming.run.checks.firstViolation?.checker).toBe("tuning_harm_counts");
});
