// @module-tag slow
// What Decisions shows of a vote that a constraint has decided, and of one that the loop has long forgotten.

import { expect, test } from "vitest";
import { readTuning } from "#mabeam/platform/index.ts";
import { featureWith, openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { createProposalsView } from "./proposals-view.ts";

const render = (run, params = {}) => createProposalsView().render(run, { playing: false }, params).data;

test("a constraint that decides has its name and its figures, in the picture and the event", async () => {
  const constraints = [{ metric: "work.ms", statistic: "p95", atMost: 30 }] as const;
  const faults = "at 3 s: propose size = 40";
  const { run, until } = await openTuned([workFeature({ constraints })], {
    faults,
    parameters: { nodes: 3 },
  });
  until(10, ({ states }) => states[0] === "rejected");
  const { shown } = render(run);
  const [{ quantity, limit, pooled }] = shown.search.evidence;
  // A job takes 20 ms with the initial size, and 100 ms with 40.
  expect([quantity.name, limit, Math.round(pooled.before / 10), Math.round(pooled.after / 50)]).toEqual([
    "p95 time of a job",
    30,
    2,
    2,
  ]);
  expect(shown.search.points.map(({ breaksConstraint }) => breaksConstraint)).toEqual([false, true]);
  const ended = run.domain.withArchive().find(({ name }) => name === "tuning.trial_ended");
  expect(ended.data.result).toMatch(/: the p95 time of a job is 1\d\d, against 2[\d.]+ with the old value$/);
});

test("the first of 105 votes keeps its picture, although the loop keeps 100 trials", async () => {
  const cost = featureWith({
    name: "x",
    type: "integer",
    min: 0,
    max: 200,
    initial: 0,
    measure: (x) => 10 + x,
  });
  const faults = Array.from(
    { length: 105 },
    (_, at) => `at ${2_000 + 100 * at} ms: propose x = ${at + 1}`,
  ).join("\n");
  const { run, at } = await openTuned([cost], { faults, parameters: { nodes: 1 } });
  at(2.099);
  const first = render(run).shown;
  expect(first.search.evidence).toMatchObject([{ verdict: "worse", pooled: { before: 10, after: 11 } }]);
  at(13);
  expect(readTuning(run.world.nodes).trials.some(({ proposal }) => proposal === first.id)).toBe(false);
  const { proposals, shown } = render(run, { proposal: first.id });
  expect([proposals.length, proposals.at(-1).id, proposals.at(-1).outcome]).toEqual([
    105,
    first.id,
    "Rejected",
  ]);
  expect(shown.search).toEqual({ ...first.search, asOfUs: expect.closeTo(2_000_000, -5) });
});

test("a computed value is rounded in the proposal's title", async () => {
  const cost = featureWith({ name: "x", type: "float", min: 0, max: 1, initial: 0.9995, measure: (x) => x });
  const faults = "at 2 s: propose x = 0.08339269238295072";
  const { run, at } = await openTuned([cost], { faults, parameters: { nodes: 1 } });
  at(2.099);
  expect(render(run).shown.change).toBe("x 0.9995 → 0.08339");
});
