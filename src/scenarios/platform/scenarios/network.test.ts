// @module-tag slow
// The optimiser and the width as variables of a running team.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { variablesIn } from "#beam/world/scenario.ts";
import { readAccuracy, readAgentStates, readBestModel } from "#mabeam/platform/index.ts";
import { NARROW_START, play, WIDEN, widthsIn } from "#testing/testkit/sim/network-change.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { platformPreset } from "../index.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, taskEveryMs: 500 };

const checkpoints = (run) => [...readAgentStates(run.world.nodes).values()].map(({ learnt }) => learnt);

test("a vote widens the team's network, which survives a failover, is exported, and can be rolled back", () => {
  const run = new Run(optionsFor("platform", 1, { ...SMALL, ...NARROW_START }));
  play(run, 1.5);
  expect(widthsIn(run)).toEqual([4]);
  play(run, 3, WIDEN);
  play(run, 4.5, { kind: "crash_node", target: "n3" });
  expect(checkpoints(run)).toHaveLength(3);
  for (const { model, control } of checkpoints(run)) {
    expect([model.shape.hidden, control.model.shape.hidden]).toEqual([40, 4]);
    expect([model.adam.steps > 0, control.model.adam]).toEqual([true, undefined]);
  }
  const { accuracy, baseline } = readAccuracy(run.world.nodes);
  expect(accuracy.mean).toBeGreaterThan(baseline.mean + 0.3);
  const exported = readBestModel(run.world.nodes, run.world).value;
  expect(exported.layers[0].biases).toHaveLength(40);
  expect(exported.metrics.validation_accuracy).toBeGreaterThan(accuracy.low - 0.05);
  play(run, 1.5, ...["hidden_units", "optimiser"].map((target) => ({ kind: "rollback", target })));
  for (const { model } of checkpoints(run)) expect([model.shape.hidden, model.adam]).toEqual([4, undefined]);
});

test("a regression on a table gains from a wider network", () => {
  const lines = Array.from({ length: 600 }, (_, i) => {
    const [a, b] = [(i % 25) - 12, ((i * 7) % 23) - 11];
    return `${a},${b},${a * b + 0.5}`;
  });
  const run = openOnTable(
    "platform",
    { ...SMALL, ...NARROW_START, initialOptimiser: "adam", learningRate: 0.2, momentum: 0.7, target: "y" },
    { csv: ["a,b,y", ...lines].join("\n") },
  );
  play(run, 1.5);
  play(run, 4, { kind: "propose", target: "hidden_units", value: 40 });
  expect(widthsIn(run)).toEqual([40]);
  const { accuracy, baseline } = readAccuracy(run.world.nodes);
  expect(accuracy.mean).toBeGreaterThan(baseline.mean + 0.1);
});

test("the control equals the agents until a variable changes, whatever the initial network", () => {
  const initial = { initialOptimiser: "adam", initialHiddenUnits: 50, trialEveryTasks: 0 };
  const run = new Run(optionsFor("platform", 1, { ...SMALL, ...initial }));
  play(run, 2.5);
  expect(widthsIn(run)).toEqual([50]);
  for (const { model, control } of checkpoints(run)) expect(control.model).toEqual(model);
});

test("without the parameter the names are free for a feature's variables", () => {
  const variables = [{ name: "hidden_units", type: "integer", min: 1, max: 9, initial: 5 }];
  const scenario = platformPreset({ features: [{ id: "mine", title: "Mine", summary: "", variables }] });
  const options = { ...optionsFor("platform", 1, { nodes: 1 }), scenario };
  const run = new Run(options);
  play(run, 2);
  expect(widthsIn(run)).toEqual([32]);
  expect(variablesIn(run.world).map(({ name }) => name)).not.toContain("optimiser");
  expect(scenario.checkFiles({ ...options.parameters, networkVariables: "on" }, {})).toContain(
    'both have the variable "hidden_units"',
  );
});
