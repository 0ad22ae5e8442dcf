// @module-tag slow
// `force`: a user's change without a vote, from the plan line to what the pages and the summary say of it.

import { expect, test } from "vitest";
import { describeRequest } from "#analysis/incident/request-outcome.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { createSearchReading } from "#dashboard/pages/shared/view/search-reading.ts";
import { readVariableValues } from "#mabeam/platform/index.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { inspectProposal } from "#worker/views/inspect-variable.ts";

const SMALL = {
  nodes: 3,
  agentsPerNode: 1,
  trialEveryTasks: 0,
  learningRate: 0.1,
  batchSize: 16,
  taskEveryMs: 250,
};

test("a forced value needs no vote, is on probation, and is rolled back when it does harm", () => {
  const plan = "at 5 s: force learning_rate = 1 together with momentum = 0.99";
  const { run, summaryAt } = playFeatures(SMALL, plan);
  const card = () => {
    const { search } = createSearchReading()(run, {});
    const { standing } = readVariableValues(run.world.nodes).find(({ name }) => name === "momentum");
    return [standing, search.candidate];
  };
  expect(summaryAt(5.2).variables).toMatchObject({ learning_rate: { value: 1 }, momentum: { value: 0.99 } });
  expect(card()).toEqual(["on probation", { place: [1, 0.99], standing: "forced" }]);
  const banner = () => describeRequest(run);
  expect(banner()).toMatchObject({
    pending: true,
    text: expect.stringMatching(/^You forced .* checking whether it does harm/),
  });
  const { variables, proposals, rollbacks } = summaryAt(9);
  expect(variables.learning_rate).toEqual({ value: 0.1, version: 3 });
  expect(proposals[0]).toMatchObject({ by: "user", for: 0, against: 0, outcome: "rolled_back" });
  expect(rollbacks).toHaveLength(1);
  expect(card()).toEqual(["rolled back", { place: [1, 0.99], standing: "rolled back" }]);
  expect(banner()).toMatchObject({
    tone: "warning",
    text: expect.stringMatching(/rolled back to a learning rate of 0.1.* measured the harm/),
  });
  const id = createSearchReading()(run, {}).proposal;
  const { subtitle, facts } = inspectProposal({ run, timeline: undefined, params: {} }, id);
  const factsByName = Object.fromEntries(facts.map(({ name, value }) => [name, value]));
  expect([subtitle, factsByName["Decided after"]]).toEqual(["rolled back", undefined]);
  expect(factsByName["Rolled back"]).toMatch(/failed its probation: accuracy fell by \d\d\.\d percentage/);
  expect(outcomesOf(run).map(({ status }) => status)).toEqual(["done"]);
});

test("the card offers the live variables, and the settings that can be proposed", () => {
  const { run, summaryAt } = playFeatures({ ...SMALL, with: "serving" }, "");
  summaryAt(1.5);
  const { variables } = createSearchReading()(run, {});
  const names = variables.map(({ name }) => name);
  expect(names).toEqual(
    expect.arrayContaining([
      "momentum",
      "inference_pool_size",
      "agents.task_interval_ms",
      "serving.batch_wait_ms",
    ]),
  );
  expect(names.filter((name) => /^(health\.|events\.|cluster\.|serving\.batch_size)/.test(name))).toEqual([]);
});

test("nobody is suspected while the voters wait for a live trial", () => {
  const plan = "at 3 s: propose inference_batch_size = 3";
  const { run, summaryAt } = playFeatures({ ...SMALL, with: "serving", tuning: "off" }, plan);
  const [trial] = summaryAt(7).trials;
  expect((trial.endedAtUs ?? 7e6) - trial.startedAtUs).toBeGreaterThan(1_600_000);
  expect(
    run.domain.withArchive().filter(({ name }) => name === "coordination.participant_suspected"),
  ).toEqual([]);
});
