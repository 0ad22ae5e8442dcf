// The agents' history, rebuilt from the event stores.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readStoredHistory } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { historyOutcome } from "./stored-history.tsx";

function open(plan: string) {
  const options = optionsFor("platform", 4, { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 });
  const inputs = scriptOf(`at 1.5 s: propose learning_rate = 0.05\n${plan}`, options.scenario.actions);
  const run = new Run({ ...options, inputs, checks: false, isLean: true });
  return (seconds: number, beforeUs?: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    return readStoredHistory(run.world.nodes, beforeUs);
  };
}

test("the replay follows restarts, migrations and suspensions, and can stop at an earlier time", () => {
  const until = open("at 3 s: kill n1:agent_01\nat 3 s: migrate agent_02 to n3\nat 3 s: suspend agent_03");
  const now = until(5);
  expect(now.differences).toEqual([]);
  expect(now.agents.flatMap(({ gaps }) => gaps)).toEqual([]);
  expect(now.agents.map(({ rebuilt }) => rebuilt)).toEqual([
    "running on n1",
    "running on n3",
    "suspended on n3",
  ]);
  expect(now.agents[0]).toMatchObject({
    incarnations: [{ restarts: 0 }, { restarts: 1 }],
    versions: { learning_rate: 2 },
  });
  expect(historyOutcome(now, null).text).toMatch(/equals the live state\.$/);
  const earlier = until(5, 1_400_000);
  expect(earlier.agents.map(({ rebuilt }) => rebuilt)).toEqual([
    "running on n1",
    "running on n2",
    "running on n3",
  ]);
  expect(earlier.variables.find(({ name }) => name === "learning_rate")).toMatchObject({
    versions: [{ value: 0.01 }],
    live: { value: 0.05 },
  });
});

test("the events of a crashed node outlast it on the others", () => {
  const until = open("at 3 s: crash n3");
  expect(until(3.2).agents[2]).toMatchObject({
    rebuilt: "failed",
    incarnations: [{ node: "n3", isLost: true }],
  });
  expect(until(9)).toMatchObject({ gaps: 0, differences: [] });
});

test("the events that are lost with all nodes are a gap", () => {
  const history = open([1, 2, 3].map((n) => `at 3 s: crash n${n}\nat 3.5 s: restart n${n}`).join("\n"))(9);
  const { gaps, incarnations, rebuilt, live } = history.agents[2];
  expect(gaps).toEqual([{ fromUs: 0, untilUs: incarnations[0].fromUs }]);
  expect(rebuilt).toBe(live);
  expect(historyOutcome(history, null)).toMatchObject({
    tone: "warning",
    text: expect.stringContaining("3 gaps"),
  });
});

test("events that wait for a hung store are a difference until it is back", () => {
  const until = open("at 1 s: suspend n2:event_store for 4 s");
  expect(until(4).differences).toContainEqual({
    subject: "agent_02",
    fact: "version of learning_rate",
    stored: null,
    live: 2,
  });
  expect(historyOutcome(until(4), null).text).toMatch(/differs from the live state in .+ about .*agent_02/);
  expect(until(8).differences).toEqual([]);
});
