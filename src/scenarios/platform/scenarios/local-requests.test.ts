// @module-tag slow
// Users' requests that do not go through the Raft log also keep their order and get an outcome.

import { expect, it } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { CONFIG_SERVER } from "#foundation/service/index.ts";
import { openRun, scenarioNamed } from "#testing/testkit/sim/open-run.ts";

function play(untilS: number, ...plan: string[]) {
  const run = openRun("platform", 1, {
    inputs: scriptOf(plan.join("\n"), scenarioNamed("platform").actions),
    isLean: true,
  });
  run.advance(untilS * 1e6, Infinity);
  expect(run.checks.firstViolation).toBeUndefined();
  const requests = outcomesOf(run).filter(({ action }) => /config|registry|storm/.test(action.kind));
  return {
    outcomes: requests.map(({ status, reason }) => reason ?? status),
    intervals: new Set(
      run.world.nodes.map(
        ({ tables }) => tables.get(CONFIG_SERVER).rows.get("settings")["agents.task_interval_ms"],
      ),
    ),
  };
}

const set = (value: number) => `configure agents.task_interval_ms = ${value}`;

it("a setting is done, or refused with the server's reason", () => {
  const { outcomes, intervals } = play(
    1,
    `at 0.5 s: ${set(400)}`,
    `at 0.5 s: ${set(1)}`,
    "at 0.6 s: configure no.such = 1",
  );
  expect(outcomes).toEqual(["done", expect.stringContaining("100"), expect.stringContaining("no.such")]);
  expect(intervals).toEqual(new Set([400]));
});

it("a setting that was held up does not undo a later one that another node took", () => {
  const { outcomes, intervals } = play(
    5,
    "at 0.4 s: cut off n1 for 2 s",
    "at 0.4 s: suspend n1:agent_manager for 1200 ms",
    `at 0.5 s: ${set(400)}`,
    "at 0.6 s: pause n1 for 500 ms",
    `at 0.7 s: ${set(900)}`,
  );
  expect(outcomes).not.toContain("pending");
  expect(intervals).toEqual(new Set([900]));
});

it("a setting outlives the crash of the node that holds it", () => {
  const { outcomes, intervals } = play(
    5,
    "at 0.4 s: suspend n1:config_server",
    `at 0.5 s: ${set(400)}`,
    "at 0.6 s: crash n1 for 1500 ms",
  );
  expect(outcomes).toEqual(["done"]);
  expect(intervals).toEqual(new Set([400]));
});

it("a setting that was handed over twice and then refused never takes effect", () => {
  const { outcomes, intervals } = play(
    3,
    "at 0.4 s: suspend n1:agent_manager",
    `at 0.5 s: ${set(400)}`,
    "at 0.6 s: kill n1:agent_manager",
    "at 1.4 s: suspend n1:config_server for 400 ms",
    "at 1.45 s: configure agents.trial_every_tasks = 3",
    `at 1.6 s: ${set(1)}`,
  );
  expect(outcomes).toEqual([expect.stringContaining("replaced"), "done", expect.stringContaining("100")]);
  expect(intervals).not.toContain(400);
});

it("an order that the registry declines is refused", () => {
  const { outcomes } = play(
    0.8,
    "at 0.5 s: revert the registry backend",
    "at 0.6 s: run a lookup storm on n1",
    "at 0.7 s: run a lookup storm on n1",
  );
  expect(outcomes).toEqual([
    "on n1, there is no switch to roll back",
    "done",
    expect.stringContaining("already"),
  ]);
});
