import { expect, test } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { ACTIONS } from "./actions.ts";
import { summarizeFederation } from "./readings.ts";

test("the later of two changes of the rule wins, however long their node is cut off", () => {
  const plan = `
    at 1 s: cut off n1 for 6 s
    at 1200 ms: aggregate by trimmed_mean
    at 1500 ms: aggregate by median`;
  const options = optionsFor("federated", 42, { nodes: 3, agentsPerNode: 1, localSteps: 2 });
  const run = openRun("federated", 42, { ...options, inputs: scriptOf(plan, ACTIONS) });
  run.advance(9_000_000, Number.POSITIVE_INFINITY);
  expect(summarizeFederation(run.world.nodes)?.aggregator).toBe("median");
  expect(new Set(outcomesOf(run).map(({ status }) => status))).toEqual(new Set(["done"]));
  expect(run.checks.firstViolation).toBeUndefined();
});
