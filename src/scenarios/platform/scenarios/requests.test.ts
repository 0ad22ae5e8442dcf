// @module-tag slow
// Users' requests under partitions and crashes: each takes effect once, in order, and gets an outcome.

import { describe, expect, test } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { ManagerState } from "#mabeam/platform/index.ts";
import { memberOf, readServerState, readTeam } from "#mabeam/platform/index.ts";
import { variableOf } from "#mabeam/variables/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

const QUIET = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 2_000 };

function optionsOf(plan: string) {
  return { ...optionsFor("platform", 42, QUIET), inputs: scriptOf(plan, platform.actions) };
}

function play(plan: string, seconds: number, defects: readonly string[] = []) {
  const run = new Run({ ...optionsOf(plan), defects });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  if (defects.length === 0) expect(run.checks.firstViolation).toBeUndefined();
  const { nodes, actions } = run.world;
  return {
    run,
    team: readTeam(nodes),
    hosts: (name: string) => nodes.filter(({ up, names }) => up && names.has(name)).map(({ name }) => name),
    outcomes: outcomesOf(run)
      .filter(({ action }) => actions.find(action.kind)?.reportsOutcome)
      .map((outcome) => ("reason" in outcome ? `${outcome.status}: ${outcome.reason}` : outcome.status)),
  };
}

const CUT_OFF = "at 2 s: cut off n1 for 2 s\n";
const STOP_AND_START = `${CUT_OFF}at 2200 ms: stop agent_03 for 1300 ms`;

describe("an agent that is stopped for a while runs again", () => {
  test.each([
    ["the taker is cut off", CUT_OFF],
    ["the taker crashes for good", "at 2201 ms: crash n1\n"],
    ["the taker crashes with the only copy of the stop", `${CUT_OFF}at 2500 ms: crash n1\n`],
    [
      "the taker is paused, so another node takes the start",
      "at 2 s: cut off n1 for 4 s\nat 3 s: pause n1 for 3 s\n",
    ],
    ["the taker's agent manager is killed", `${CUT_OFF}at 2500 ms: kill n1:agent_manager\n`],
    ["the taker's Raft server is killed", `${CUT_OFF}at 3600 ms: kill n1:consensus\n`],
  ])("when %s", (_, faults) => {
    const { hosts, outcomes } = play(`${faults}at 2200 ms: stop agent_03 for 1300 ms`, 8);
    expect(outcomes).toEqual(["done", "done"]);
    expect(hosts("agent_03")).toEqual(["n3"]);
  });

  test("when the start comes before the agent has stopped", () => {
    const { hosts, outcomes } = play("at 2 s: stop agent_03 for 1 ms", 3);
    expect(outcomes).toEqual(["done", "done"]);
    expect(hosts("agent_03")).toEqual(["n3"]);
  });
});

test("the later of two migrations, a resume and a release win", () => {
  const { team, hosts, outcomes } = play(
    `${CUT_OFF}
    at 2200 ms: migrate agent_03 to n1
    at 2200 ms: suspend agent_02 for 1300 ms
    at 2200 ms: freeze momentum for 1300 ms
    at 3500 ms: migrate agent_03 to n2`,
    8,
  );
  expect(outcomes).toEqual(Array(6).fill("done"));
  expect(hosts("agent_03")).toEqual(["n2"]);
  expect(memberOf(team.roster, "agent_02")?.desired).toBe("running");
  expect(variableOf(team, "momentum")?.isFrozen).toBe(false);
});

test("a request that two nodes have submitted takes effect once", () => {
  const plan = "at 1 s: cut off n1 for 12 s\nat 1100 ms: add an agent on n2";
  expect(play(plan, 10).outcomes).toEqual(["pending"]);
  const { team, outcomes, run } = play(plan, 16);
  expect(outcomes).toEqual(["done"]);
  expect(run.reports.capture().at(-1)?.atUs).toBeLessThan(13_000_000);
  expect(team.roster).toHaveLength(4);
});

test("every node that was given a copy of a request lets go of it", () => {
  const { run, outcomes } = play(
    `at 1 s: suspend n1:agent_manager for 12500 ms
    at 1 s: suspend n2:agent_manager for 14 s
    at 1100 ms: stop agent_03 for 500 ms`,
    17,
  );
  expect(outcomes).toEqual(["done", "done"]);
  const managers = run.world.nodes.map((node) => readServerState<ManagerState>(node, "agent_manager"));
  expect(managers.map((manager) => manager?.log.requests.held)).toEqual([[], [], []]);
});

test("a refusal has the reason, and holds up no later request", () => {
  const { outcomes, run } = play(
    `at 2 s: retire agent_09
    at 2 s: stop agent_01
    at 2 s: roll back momentum
    at 2 s: freeze momentum
    at 2 s: propose momentum = 0.8`,
    2.1,
  );
  expect(outcomes).toEqual([
    "refused: there is no agent agent_09",
    "done",
    "refused: momentum is as it began: nothing to take back",
    "done",
    expect.stringMatching(/^refused: .*frozen/),
  ]);
  expect(run.world.requests.holderOf(3)).toBeUndefined();
});

test("an order that makes no sense on a second node is refused through the log", () => {
  const plan = "at 2 s: suspend n1:variables\nat 2100 ms: roll back momentum\nat 2200 ms: crash n1";
  expect(play(plan, 5).outcomes).toEqual(["refused: momentum is as it began: nothing to take back"]);
});

test("requests beyond the limit are refused at once", () => {
  const { outcomes } = play("at 2 s: freeze momentum\n".repeat(130), 2.5);
  const refused = "refused: 128 earlier requests to variables are still open";
  expect(outcomes).toEqual([...Array(128).fill("done"), refused, refused]);
});

test("a cancellation waits for the proposal before it", () => {
  const plan = "at 2 s: propose momentum = 0.8\nat 2 s: cancel the session on momentum";
  const { outcomes, team } = play(plan, 3);
  expect(outcomes).toEqual(["done", "done"]);
  expect(team.proposals.map(({ state }) => state)).toEqual(["withdrawn"]);
});

describe("a migration costs no vote", () => {
  const moves = "at 2 s: migrate agent_01 to n2\nat 2 s: migrate agent_03 to n1\n";
  const proposal = (time: string) => `at ${time}: propose learning_rate = 0.03\n`;

  test.each([
    ["during the vote", proposal("1990 ms") + moves],
    ["at the same time as the proposal", proposal("2 s") + moves],
    ["under way when it is made", moves + proposal("2003 ms")],
  ])("%s", (_, plan) => {
    const { outcomes, team, hosts } = play(plan, 4);
    expect(outcomes).toEqual(["done", "done", "done"]);
    expect(variableOf(team, "learning_rate")?.version).toBe(2);
    expect([hosts("agent_01"), hosts("agent_03")]).toEqual([["n2"], ["n1"]]);
  });

  test("and is carried out although the elector stays silent", () => {
    const silent = "at 1 s: make agent_01 silent\nat 1 s: make agent_03 silent\n";
    const { run } = play(silent + proposal("1900 ms") + moves, 4);
    const statuses = () => outcomesOf(run).map(({ status }) => status);
    expect(statuses().slice(3)).toEqual(["pending", "pending"]);
    run.advance(13_000_000, Number.POSITIVE_INFINITY);
    expect(statuses().slice(3)).toEqual(["done", "done"]);
  });
});

test("last_request_wins sees a log that applies requests as they come", () => {
  const { run } = play(STOP_AND_START, 6, ["log_ignores_request_order"]);
  expect(JSON.stringify(run.checks.firstViolation)).toMatch(/2\.2 s \(stop_agent agent_03\) after .*3\.5 s/);
});

describe("handing a request to another node", () => {
  const plan = `${CUT_OFF}at 2200 ms: stop agent_03 for 100 ms\nat 2500 ms: crash n1`;
  const whole = () => play(plan, 6).run.world.hash();

  test("gives the same run after a rewind", () => {
    const { world } = play(plan, 2.6).run;
    world.observer = undefined;
    const snapshot = world.snapshot();
    world.runUntil(6_000_000, Number.POSITIVE_INFINITY);
    world.restore(snapshot);
    world.runUntil(6_000_000, Number.POSITIVE_INFINITY);
    expect(world.hash()).toBe(whole());
  });
});
