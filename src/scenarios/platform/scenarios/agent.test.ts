// The agent's timing and counters, observed in small clusters.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readAgents, readStoredEvents } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };

function open(plan: string, parameters: Parameters = SMALL) {
  const inputs = plan === "" ? [] : scriptOf(plan, platform.actions);
  const run = new Run({ ...optionsFor("platform", 1, parameters), inputs });
  return (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return run.world.nodes;
  };
}

test("an agent on a slow node applies a version during its vote, and catches up when the node recovers", () => {
  const at = open(`
    at 2 s: slow n3 by 40 for 2 s
    at 2 s: propose learning_rate = 0.05`);
  const slow = readAgents(at(3.9))[2];
  expect(slow).toMatchObject({ agent: "agent_03", applied: { learning_rate: { value: 0.05 } } });
  expect(readAgents(at(5.6))[2]?.tasks).toBeGreaterThan((slow?.tasks ?? 0) + 1);
});

test("a migration is not a restart, but a crash after it is", () => {
  const at = open(`
    at 2 s: migrate agent_01 to n2
    at 3 s: kill n2:agent_01`);
  expect(readAgents(at(2.9))[0]).toMatchObject({ node: 1, status: "running", restarts: 0 });
  expect(readAgents(at(3.5))[0]).toMatchObject({ node: 1, status: "running", restarts: 1 });
});

test("the search begins with the first task", () => {
  const trials = readStoredEvents(open("", {})(2.5), { type: "agent.trial_finished" });
  expect(trials.length).toBeGreaterThan(1);
});
