// @module-tag slow
// The search's picture and what is in play, on real runs with each source of evidence.

import { expect, test } from "vitest";
import { readObjectiveSeries, readTeam } from "#mabeam/platform/index.ts";
import { featureWith, openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { readInPlay } from "./in-play.ts";
import { readSearch } from "./read-search.ts";

const shown = (run, variable?: string) => readSearch(run, readInPlay(run, variable));
const pointAt = ({ points }, value, isEarlier = false) =>
  points.find((one) => one.place[0] === value && one.isEarlier === isEarlier);

test("a live vote shows the nodes' measurements, and reads the same after the conditions have changed", async () => {
  const faults = "at 3 s: propose size = 10\nat 12 s: configure work.load = 5";
  const { run, at, until } = await openTuned([workFeature({ load: "work.jobs" })], {
    faults,
    parameters: { nodes: 5 },
  });
  const { trials } = until(11, ({ results }) => results.includes("probation harmless"));
  const hash = run.world.hash();
  const decided = shown(run);
  expect(run.world.hash()).toBe(hash);
  expect(decided).toMatchObject({
    quantity: { name: "mean time of a job" },
    base: { place: [20], isCurrent: false },
    candidate: { place: [10], standing: "accepted" },
    evidence: [{ purpose: "vote", by: "node", verdict: "better" }, { purpose: "probation" }],
  });
  // A job takes 20 ms with a size of 20, and 10 ms with 10.
  for (const ms of [10, 20]) {
    const { mean, interval } = pointAt(decided, ms);
    expect(mean / ms).toBeCloseTo(1, 1);
    expect([interval[0] < mean, mean < interval[1], interval[1] - interval[0] < 3]).toEqual([
      true,
      true,
      true,
    ]);
  }
  const [{ rows, pooled }] = decided.evidence;
  expect(rows.map(({ name }) => name)).toEqual(trials[0].nodes);
  expect([pooled.before, pooled.after]).toEqual([trials[0].current, trials[0].candidate]);
  for (const { size, margin } of rows)
    expect([Math.round(size / 5), margin > pooled.margin]).toEqual([-2, true]);

  const objective = readObjectiveSeries(run.world.nodes, "size");
  expect([objective.current[2][1] / 20, objective.current.at(-1)[1] / 10]).toEqual([
    expect.closeTo(1, 1),
    expect.closeTo(1, 1),
  ]);

  at(17);
  const now = readSearch(run, { variable: "size" });
  expect(pointAt(now, 10).mean / 50).toBeCloseTo(1, 1);
  // A decision shows its trial's figure, and an earlier point the mean of its whole study.
  expect([pointAt(now, 20), pointAt(now, 20, true)?.mean]).toEqual([
    undefined,
    expect.closeTo(pointAt(decided, 20).mean, 0),
  ]);
  const [proposal] = readTeam(run.world.nodes).proposals;
  expect(readSearch(run, { variable: "size", proposal })).toEqual(decided);
});

test("a forced value that does harm is shown with the holdback that convicts it", async () => {
  const { run, until } = await openTuned([workFeature()], {
    faults: "at 3 s: force size = 90",
    parameters: { nodes: 3 },
  });
  until(4, ({ states }) => states[0] === "active");
  expect(shown(run).candidate).toEqual({ place: [90], standing: "forced" });
  until(10, ({ states }) => states[0] === "rolled_back");
  const search = shown(run);
  expect(search).toMatchObject({
    base: { place: [20], isCurrent: true },
    candidate: { standing: "rolled back" },
  });
  expect(search.evidence.map(({ purpose, verdict, rows }) => [purpose, verdict, rows.length])).toEqual([
    ["probation", "suspect", 3],
    ["holdback", "harmful", 2],
  ]);
  expect(pointAt(search, 90).mean / 650).toBeCloseTo(1, 1);
});

test("two measures that read each other get a map, whose points are what the measure returns", async () => {
  const gain = (a, b) => Math.min(a, b, 40) - 0.1 * (a + b);
  const common = {
    type: "integer",
    min: 1,
    max: 64,
    initial: 4,
    direction: "maximize",
    trialEveryTasks: 1,
  } as const;
  const pair = featureWith(
    { name: "a", ...common, measure: (a, { variables }) => gain(a, Number(variables.b)) },
    { name: "b", ...common, measure: (b, { variables }) => gain(Number(variables.a), b) },
  );
  const { run, until } = await openTuned([pair], { parameters: { nodes: 3 } });
  until(15, ({ states }) => states.length > 0);
  const { specs, points, evidence, candidate } = shown(run);
  expect(specs.map(({ name }) => name).sort()).toEqual(["a", "b"]);
  expect([points.length > 3, candidate.place.length]).toEqual([true, 2]);
  for (const { place, mean } of points) expect(mean).toBeCloseTo(gain(place[0], place[1]), 9);
  expect(evidence[0]).toMatchObject({ by: "agent", verdict: "better", rows: { length: 3 } });
});

test("the user's action decides what is in play, and a training vote shows changes against the value before", async () => {
  const faults = "at 2 s: propose learning_rate = 0.1\nat 4 s: change the handwriting\nat 5 s: freeze size";
  const parameters = { nodes: 3, taskEveryMs: 250 };
  const { run, at } = await openTuned([workFeature()], { faults, parameters });
  at(1.9);
  expect(readInPlay(run)).toMatchObject({ variable: "size", cueUs: null });
  const [trial] = at(3.9).trials;
  const search = shown(run);
  expect(search).toMatchObject({ specs: [{ name: "learning_rate" }], isRelative: true });
  expect(pointAt(search, 0.01).mean).toBe(0);
  expect(pointAt(search, 0.1).mean).toBeCloseTo(100 * (trial.candidate / trial.current - 1), 9);
  expect(search.evidence[0].rows.map(({ name }) => name)).toEqual(["agent_01", "agent_02", "agent_03"]);
  at(4.5);
  expect(readInPlay(run)).toMatchObject({ source: "training" });
  at(5.5);
  expect(readInPlay(run)).toMatchObject({ variable: "size", source: "live" });
});
