// @module-tag slow
// A user's variable beside the built-in features that watch or limit trials and proposals.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { createProposalsView } from "#dashboard/pages/decisions/view/proposals/proposals-view.ts";
import { readTuning } from "#mabeam/platform/index.ts";
import { readEntries } from "#scenarios/agent-memory/readings.ts";
import { readDevices } from "#scenarios/edge/readings.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { defineFeature } from "./define-feature.ts";
import { definePlatform } from "./define-platform.ts";
import { runTuning } from "./testkit/tuning.ts";

function runWith(id: string, parameters: Parameters) {
  const variable = {
    name: "flat",
    type: "integer",
    min: 1,
    max: 100,
    initial: 10,
    costUs: 10_000,
    trialEveryTasks: 1,
  };
  const flat = defineFeature({ id: "flat", variables: [{ ...variable, measure: () => 1 }] });
  const options = optionsFor(id, 1, { agentsPerNode: 1, taskEveryMs: 300, ...parameters });
  const run = new Run({ ...options, scenario: options.scenario.withFeatures([flat]).value, isLean: true });
  run.advance(4_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run.world.nodes;
}

test("the memory does not take its trials for those of a hyperparameter", () => {
  const entries = readEntries(runWith("agent-memory", { trialEveryTasks: 1 }));
  expect(entries.length).toBeGreaterThan(0);
  // Only the flat variable is measured without any noise.
  expect(entries.filter(({ gain, margin }) => gain === 0 && margin === 0)).toEqual([]);
});

test.each([
  [5_000, true],
  [50, false],
])("a device with %i mJ measures it: %s", (batteryMillijoules, isMeasured) => {
  const device = { nodes: 4, outages: 0, trialEveryTasks: 0, batteryMillijoules, chargeMilliwatts: 0 };
  const nodes = runWith("edge", device);
  expect(readTuning(nodes).studies.flat.observations.some(({ agent }) => agent === "agent_04")).toBe(
    isMeasured,
  );
  expect(readDevices(nodes)[0].declined > 0).toBe(!isMeasured);
});

const policies = definePlatform({
  features: [
    defineFeature({
      id: "policies",
      defaults: { trialEveryTasks: 0 },
      variables: [
        {
          name: "eviction",
          type: "choice",
          choices: ["fifo", "lru"],
          initial: "fifo",
          measure: (one) => one.length,
        },
        { name: "is_pinned", type: "boolean", initial: false, writers: ["agent"] },
      ],
    }),
  ],
});

test("an operator may propose it, unless only agents may write it", async () => {
  const faults = [
    "at 1100 ms: have bob propose eviction = lru",
    "at 1200 ms: have alice propose eviction = lru",
    "at 1300 ms: have alice propose is_pinned = true",
    "at 1400 ms: have alice propose max_learning_rate = 0.5",
  ];
  const options = { parameters: { with: "security" }, faults, until: "2500ms" };
  const { report, currentOf, violations } = await runTuning(policies, options);
  expect(violations).toEqual([]);
  expect(report.refused.map(({ atUs }) => atUs)).toEqual([1_100_000, 1_300_000, 1_400_000]);
  expect(["eviction", "is_pinned", "max_learning_rate"].map(currentOf)).toEqual(["lru", false, 1]);
});

test("the Decisions page offers it, whether or not agents vote on it", async () => {
  const { run } = await runTuning(policies, { until: "1s" });
  const { variables } = createProposalsView().render(run, { playing: false }, {}).data;
  expect(variables.map(({ spec }) => spec.name)).toEqual(expect.arrayContaining(["eviction", "is_pinned"]));
});
