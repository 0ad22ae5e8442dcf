import { expect, test } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { ACTIONS } from "./actions.ts";
import { readRegistry } from "./readings.ts";

test("a withdrawal does not overtake the deployment before it", () => {
  const plan = `
    at 4 s: cut off n1 for 2 s
    at 4200 ms: deploy a bad model
    at 5500 ms: withdraw the newest model`;
  const parameters = { nodes: 3, agentsPerNode: 1, warmUpTasks: 2, requestsPerSecond: 0 };
  const options = optionsFor("serving", 42, parameters);
  const run = openRun("serving", 42, { ...options, inputs: scriptOf(plan, ACTIONS) });
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  expect(readRegistry(run.world.nodes)?.history.slice(1, 3)).toMatchObject([
    { status: "replaced" },
    { source: "the user (bad)", status: "rolled_back" },
  ]);
  expect(run.checks.firstViolation).toBeUndefined();
});
