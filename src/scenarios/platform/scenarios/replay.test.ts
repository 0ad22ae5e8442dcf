// @module-tag slow
// The state that is rebuilt from the event stores equals the live state, whichever nodes crash.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readStoredHistory, summarizePlatform } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

function open(plan: string) {
  const options = optionsFor("platform", 4, {
    nodes: 3,
    agentsPerNode: 1,
    trialEveryTasks: 0,
  });
  const inputs = scriptOf(`at 1 s: propose learning_rate = 0.05\n${plan}`, options.scenario.actions);
  const run = new Run({ ...options, inputs, isLean: true });
  return (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(summarizePlatform(run.world.nodes).replay.differences).toEqual([]);
    return readStoredHistory(run.world.nodes);
  };
}

const placesIn = ({ agents }) => agents.map(({ rebuilt }) => rebuilt);

test.each([1, 2, 3])("n%i crashes for good during a vote, and no part of the history is lost", (number) => {
  const until = open(`at 2.5 s: propose weight_decay = 0.001\nat 2.55 s: crash n${number}`);
  expect(placesIn(until(2.6))[number - 1]).toBe("failed");
  const { agents, gaps } = until(7);
  expect(agents[number - 1]).toMatchObject({
    incarnations: [{ node: `n${number}`, isLost: true }, { status: "running" }],
    versions: { learning_rate: 2 },
  });
  expect(gaps).toBe(0);
});

test("a majority crashes, and a node that comes back fetches the events before the last one crashes", () => {
  const until = open("at 2.5 s: crash n1\nat 2.5 s: crash n2 for 1 s\nat 3.7 s: crash n3");
  expect(placesIn(until(3))).toEqual(["failed", "failed", "running on n3"]);
  expect(placesIn(until(6))).toEqual(["failed", "starting", "failed"]);
});

test("all nodes crash at once, and what the stores had is written again", () => {
  const crashes = ["n1", "n2", "n3"].map((node) => `at 3.5 s: crash ${node} for 0.2 s`).join("\n");
  const history = open(`at 2.5 s: stop agent_02\nat 2.5 s: suspend agent_03\n${crashes}`)(7.5);
  expect(placesIn(history)).toEqual(["running on n1", "stopped", "suspended on n3"]);
  expect(history.gaps).toBeGreaterThan(0);
});
