// @module-tag slow
// An input that was stored for the smaller tree of earlier releases hits the same process on the platform.

import { expect, it } from "vitest";
import { findProcess } from "#beam/world/find-process.ts";
import { whyImpossible } from "#beam/world/impossible-action.ts";
import { parseJournal } from "#beam/world/journal.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";

function readTargets(
  scenario: string,
  engine: string,
  parameters: Parameters,
  targets: readonly string[],
): readonly string[] {
  const inputs = targets.map((target) => ({
    atUs: 1,
    action: { kind: "kill_process", target, reason: "kill" },
  }));
  const journal = parseJournal(
    JSON.stringify({ journal: 1, engine, scenario, seed: 1, parameters, inputs, untilUs: 2 }),
    ALL_ACTIONS,
  );
  if (!journal.ok) throw new Error(journal.error);
  return journal.value.inputs.map(({ action }) => action.target);
}

// The pids are those of runs of release 0.7.0.
it.each([
  [
    "learning-cluster",
    {},
    { "<n5.8>": "n5:consensus", "<n1.13>": "n1:placed_children", "<n2.15>": "n2:agent_04" },
  ],
  [
    "partition-3-2",
    { agentsPerNode: 1 },
    { "<n1.2>": "n1:root", "<n3.12>": "n3:variables", "<n4.14>": "n4:agent_04" },
  ],
  ["variable-rollback", { clients: true }, { "<n2.16>": "n2:variable_client" }],
  ["tune-together", {}, { "<n1.17>": "n1:study", "<n1.18>": "n1:study_owner", "<n2.17>": "n2:tuner_1" }],
])("%s: a stored pid names the process that had it", (scenario, parameters, names) => {
  const [pids, expected] = [Object.keys(names), Object.values(names)];
  expect(readTargets(scenario, "6", parameters, pids)).toEqual(expected);
  expect(readTargets(scenario, "7", parameters, pids)).toEqual(pids);
  const run = openRun(scenario, 1, { ...optionsFor(scenario, 1, parameters), checks: false });
  run.advance(1_500_000, Number.POSITIVE_INFINITY);
  expect(expected.filter((name) => findProcess(run.world, name) === undefined)).toEqual([]);
});

it("another scenario's pids stay", () => {
  expect(readTargets("platform", "6", {}, ["<n5.8>"])).toEqual(["<n5.8>"]);
});

it("a plan can name the agents' supervisor as before, also ahead of the boot", () => {
  const run = openRun("learning-cluster", 1);
  expect(
    whyImpossible(run.world, { kind: "kill_process", target: "n1:agents", reason: "kill" }),
  ).toBeUndefined();
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  expect(findProcess(run.world, "n1:agents")?.name).toBe("placed_children");
});
