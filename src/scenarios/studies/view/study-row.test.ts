// @module-tag slow
// Tests the assigns of a study.

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { readVariables } from "#mabeam/variables/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { readStudy } from "../readings/study.ts";
import { createStudyExtension, createStudyRow } from "./study-extension.ts";

test("every trial with its settings and its agent; what has ended is told once", () => {
  const run = openRun("tune-digits", 1);
  const view = createStudyExtension();
  run.advance(5_000_000, Number.POSITIVE_INFINITY);
  const { study } = view(run, {});
  expect(study).toMatchObject({ sampler: "tpe", pruner: "median", trialsMax: 100 });
  const ended = Object.values(study?.trials ?? {}).filter(({ state }) => state !== "running");
  expect(ended.length).toBeGreaterThan(10);
  for (const { error, values, agent } of ended) {
    expect(error).toBeGreaterThan(0);
    expect(values).toHaveLength(4);
    expect(agent).toMatch(/^agent_[1-6]$/);
  }
  const shares = Object.values(study?.parameters ?? {}).map(({ importance }) => importance ?? 0);
  expect(shares.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 10);
  run.advance(5_500_000, Number.POSITIVE_INFINITY);
  const later = view(run, {}).study;
  for (const trial of ended) expect(later?.trials[trial.number]).toBe(trial);
});

test("while the study is down, it is told what was known", () => {
  const run = openRun("tune-digits", 1);
  const view = createStudyExtension();
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const before = view(run, {}).study;
  giveInput(run.world, { kind: "crash_node", target: "n1" });
  run.advance(2_100_000, Number.POSITIVE_INFINITY);
  expect(view(run, {}).study).toEqual({ ...before, pid: null });
});

test("nothing is told of a time that is yet to come, nor of another branch of it", () => {
  const rowOf = createStudyRow();
  const told = [1, 2].map((seed) => {
    const run = openRun("tune-digits", seed);
    run.advance(9_000_000, Number.POSITIVE_INFINITY);
    const study = readStudy(run.world.nodes);
    if (study === undefined) throw new Error("the study runs");
    // Two branches with the same number of finished trials.
    const trials = study.trials.filter(({ state }) => state !== "running").slice(0, 20);
    expect(trials).toHaveLength(20);
    return rowOf({ ...study, trials }, 9_000_000);
  });
  expect(told[1]?.parameters).not.toEqual(told[0]?.parameters);
  expect(rowOf(undefined, 1_000_000)).toBeNull();
});

test("where its best trial is put to the vote, it is offered as the next proposal, with only what is tuned", () => {
  const run = openRun("tune-together", 2);
  const offered = () => run.world.scenario.invitation(run.world)?.action;
  run.advance(100_000, Number.POSITIVE_INFINITY);
  expect(offered()).toBeUndefined();
  run.advance(6_000_000, Number.POSITIVE_INFINITY);
  expect(createStudyExtension()(run, {}).study?.order).toEqual(["learning_rate", "momentum"]);
  const { changes } = readVariables(run.world.nodes).proposals.find(({ proposer }) => proposer === "study");
  const { target, value, also } = offered();
  expect([`${target}=${value}`, ...also]).toEqual(
    changes.map((change) => `${change.variable}=${change.value}`),
  );
});

test("a world without a study has none to show", () => {
  const run = openRun("supervision-basics", 1);
  expect(createStudyExtension()(run, {}).study).toBeNull();
});
