// Tests the scenario on more seeds than the golden trace: the agents agree on a change, it does harm, the guard rolls it back.

import { expect, it } from "vitest";
import { openRun, optionsFor } from "../../../../dev/testkit/sim/open-run.ts";
import { readAgent } from "../../../../platform/mabeam/agents/index.ts";
import { readVariables } from "../../../../platform/mabeam/variables/read-cluster-variables.ts";

const UNTIL_US = 6_000_000;

it.each([1, 2])("seed %i: accepted by measurement, taken back by the guard, used by nobody", (seed) => {
  const run = openRun("variable-rollback", seed, optionsFor("variable-rollback", seed, {}));
  run.advance(UNTIL_US, Number.POSITIVE_INFINITY);
  const state = readVariables(run.world.nodes);
  const { history = [], value } = state.variables["learning_rate"] ?? {};
  expect(history.map((version) => [version.value, version.rollback])).toEqual([
    [0.002, null],
    [0.55, null],
    [0.002, { to: 1, reason: "guard" }],
  ]);
  expect(state.proposals[0]?.state).toBe("rolled_back");
  const agents = run.world.nodes.flatMap((node) => node.processes().flatMap((one) => readAgent(one) ?? []));
  const used = agents.map(
    ({ applied }) => applied.find(({ variable }) => variable === "learning_rate")?.value,
  );
  expect(used).toEqual(Array.from({ length: 10 }, () => value));
  expect(run.checks.firstViolation).toBeUndefined();
});
