// @module-tag slow
// Pods that are spread over zones and regions.

import { expect, test } from "vitest";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";

const SPREAD = {
  with: "kubernetes+multi-region",
  nodes: 3,
  agentsPerNode: 1,
  taskEveryMs: 2_000,
  trialEveryTasks: 0,
  startupSeconds: 5,
};

test("a pod stays down while its zone is, and the budget then refuses to evict another", () => {
  const { summaryAt } = playFeatures(
    SPREAD,
    "at 2 s: take down zone virginia_b for 4 s\nat 3 s: drain worker 1",
  );
  const during = summaryAt(5.9).kubernetes;
  expect(during.pods.map(({ status }) => status)).toEqual(["Running", "Unknown", "Running"]);
  expect(during).toMatchObject({ votersUp: 2, evictions: { allowed: 0 } });
  expect(summaryAt(11).kubernetes).toMatchObject({ ready: 3, quorumLostUs: 0, evictions: { allowed: 1 } });
});

test.each([
  ["is down", "at 1.5 s: crash n5 for 1 s"],
  ["is frozen and then crashes", "at 1.5 s: pause n5\nat 2.2 s: crash n5 for 300 ms"],
])("a pod stays down with its zone if the control plane %s when the outage begins", (_, fault) => {
  const { run, summaryAt } = playFeatures(SPREAD, `${fault}\nat 2 s: take down zone virginia_b for 3 s`);
  expect(summaryAt(4.9).kubernetes.pods[1].status).toBe("Unknown");
  expect(run.world.nodes.map(({ incarnation }) => incarnation)).toEqual([1, 1, 1, 1, 2]);
  expect(summaryAt(7).kubernetes.ready).toBe(3);
});

test("a node that is restarted during an outage is looked after again", () => {
  const plan = "at 1 s: take down zone virginia_b\nat 2 s: restart n2\nat 4 s: crash n2";
  const { run, summaryAt } = playFeatures(SPREAD, plan);
  expect(summaryAt(7).kubernetes.pods[1].status).toBe("Running");
  expect(run.world.nodes[1].incarnation).toBe(3);
});

test("pods become Ready over the slowest links that the table allows", () => {
  const latency = "a/a/2;b/b/2;c/c/2;a/b/400;a/c/400;b/c/400";
  const far = { latency, prices: "a/1/1/1/1;b/1/1/1/1;c/1/1/1/1", placement: "a1/b1/c1", clientRegion: "a" };
  expect(playFeatures({ ...SPREAD, ...far }, "").summaryAt(10).kubernetes.ready).toBe(3);
});

test("extra nodes take no place among the backups of the last node's agent", () => {
  const { run, summaryAt } = playFeatures({ ...SPREAD, onDemandAgents: 0, taskEveryMs: 250 }, "");
  summaryAt(4);
  const backups = run.world.nodes.filter((node) => node.tables.get("agent_replicas")?.rows.has("agent_03"));
  expect(backups.map(({ name }) => name)).toEqual(["n1", "n2"]);
});
