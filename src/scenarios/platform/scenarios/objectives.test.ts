// @module-tag slow
// Outcomes drive health: objectives, open circuits and full disks, and one reading of it everywhere.

import { expect, test } from "vitest";
import { readLeader } from "#foundation/consensus/index.ts";
import { readAgents, readTeam } from "#mabeam/platform/index.ts";
import { watchHealth } from "../testkit/watch-health.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, taskEveryMs: 500, trialEveryTasks: 0 };

test("a slow node and an open circuit alert within 10 s, and clear after the repair", () => {
  const health = watchHealth(
    `at 4 s: slow n2 by 50 for 7 s
     at 15 s: fail 100% of data loads for 6 s`,
    SMALL,
  );
  expect(health.at(4).alerts).toEqual([]);
  expect(health.at(10.9)).toMatchObject({
    word: "Degraded",
    cause: "training progress objective missed",
    health: 0.8,
    objectives: [
      { id: "training_progress", status: "missed", shortBurnRate: expect.closeTo(1 / 3 / 0.05) },
      { id: "accuracy", status: "met", bad: 0 },
    ],
  });
  expect(health.at(15).word).toBe("Healthy");
  expect(health.at(21)).toMatchObject({ cause: expect.stringContaining("circuit open (data_service on n") });
  const { word, alerts } = health.at(27);
  expect([word, ...new Set(alerts.map(({ rule }) => rule))]).toEqual([
    "Healthy",
    "training_progress",
    "circuit_open",
  ]);
});

test("a node that stands in for a cut-off evaluator does not take the clients for silent", () => {
  const { firing } = watchHealth("at 1 s: split into n1, n3 | n2", {
    ...SMALL,
    with: "serving",
    warmUpTasks: 1,
  }).at(12);
  expect(firing).toContain("no_leader");
  expect(firing).not.toContain("objective_no_data");
});

test("a ruined model alerts within 10 s, also when a feature owns it", () => {
  const health = watchHealth("at 5 s: poison the updates of 3 agents", {
    ...SMALL,
    with: "federated",
    aggregator: "mean",
  });
  expect(health.at(5).alerts).toEqual([]);
  expect(health.at(12).firing).toContain("accuracy");
});

test("agents that pause on purpose or change their pace miss no objective", () => {
  const health = watchHealth(
    `at 1 s: suspend agent_01 for 5 s
     at 2 s: configure agents.task_interval_ms = 60000
     at 6 s: configure agents.task_interval_ms = 100`,
    SMALL,
  );
  expect(health.at(9)).toMatchObject({ alerts: [], objectives: [{ bad: 0 }, { bad: 0 }] });
});

test("nodes whose disks are full stay up, commit nothing, and resume when there is space", () => {
  const disks = ["n1", "n2", "n3"].map((node) => `at 2 s: disk of ${node} is full for 4 s`);
  const health = watchHealth(
    [...disks, "at 3 s: propose weight_decay = 0.001", "at 3 s: kill n2:agent_02"].join("\n"),
    SMALL,
  );
  const { nodes } = health.world;
  expect(health.at(5.9).firing).toContain("disk_refuses_writes");
  expect(readTeam(nodes).opened).toBe(0);
  expect(health.at(11)).toMatchObject({ word: "Healthy", variables: { weight_decay: { value: 0.001 } } });
  expect(nodes.map(({ up, incarnation }) => [up, incarnation])).toEqual(
    Array(3).fill([true, nodes[0].incarnation]),
  );
  expect(readAgents(nodes).map(({ status }) => status)).toEqual(Array(3).fill("running"));
});

test("a leader whose disk is full gives way to one that can write", () => {
  const before = watchHealth("", SMALL);
  before.at(2);
  const leader = readLeader(before.world.nodes).node;
  const health = watchHealth(
    `at 2 s: disk of n${leader + 1} is full\nat 3 s: propose weight_decay = 0.001`,
    SMALL,
  );
  expect(health.at(6)).toMatchObject({ word: "Degraded", variables: { weight_decay: { value: 0.001 } } });
  expect(readLeader(health.world.nodes).node).not.toBe(leader);
});

test("cut links between followers are Degraded while their alerts fire", () => {
  const parameters = { ...SMALL, taskEveryMs: 2_000 };
  const before = watchHealth("", parameters);
  before.at(2);
  const followers = ["n1", "n2", "n3"].toSpliced(readLeader(before.world.nodes).node, 1);
  const health = watchHealth(`at 2 s: cut ${followers.join("-")} for 5 s`, parameters);
  expect(health.at(6.9)).toMatchObject({ word: "Degraded", firing: ["service_unhealthy"] });
  expect(health.at(11)).toMatchObject({ word: "Healthy", health: 1, firing: [] });
});
