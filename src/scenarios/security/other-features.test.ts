// @module-tag slow

import { expect, test } from "vitest";
import { proposeAsync } from "#mabeam/coordination/index.ts";
import { platformAfter } from "#testing/testkit/sim/run-with-features.ts";
import { readSecured } from "./model/state.ts";

/** Fails if anything was denied. */
function after(seconds, parameters, extras = {}) {
  const run = platformAfter(
    seconds,
    { with: "security", nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, ...parameters },
    extras,
  );
  const state = readSecured(run.world.nodes);
  expect(run.checks.firstViolation).toBeUndefined();
  expect(state.audit.filter(({ outcome }) => outcome === "denied")).toEqual([]);
  const verified = state.audit.filter(({ signature }) => signature !== null);
  const summary = run.world.scenario.summarize(run.world.nodes, run.world);
  return { state, summary, verified: verified.map(({ principal, action }) => `${principal} ${action}`) };
}

test("the pool manager scales its pools, as the cluster", () => {
  const { state, verified } = after(
    3,
    { with: "security+agent-pools", agentsPerNode: 3 },
    { plan: "at 1 s: scale the pools to 1" },
  );
  expect(state.roster.map(({ desired }) => desired)).toContain("stopped");
  expect(verified).toContain("cluster stop");
});

test("a region's gateway stops idle agents, as the cluster", () => {
  const { state, verified } = after(4, { with: "security+multi-region", idleTimeoutS: 0.5 });
  expect(state.roster.map(({ desired }) => desired)).toContain("stopped");
  expect(verified).toContain("cluster stop");
});

test.each(["majority", "refinement"])("a device's vote is signed and paid for under %s", (protocol) => {
  const devices = { with: "security+edge", nodes: 4, cloudNodes: 1, outages: 0, memoryKilobytes: 1_000 };
  const parameters = { ...devices, batteryMillijoules: 5_000, protocol, protocolRounds: 1 };
  const { verified, summary } = after(4.5, parameters, { plan: "at 1 s: propose learning_rate = 0.05" });
  const voters = summary.devices.filter(({ agent }) => verified.includes(`${agent} vote`));
  expect(voters.length).toBeGreaterThanOrEqual(2);
  for (const { messagesMj } of voters) expect(messagesMj).toBeGreaterThan(0);
});

test("agents with a memory remember their trials, and their proposals and votes are verified", () => {
  const { verified, summary } = after(4, { with: "security+agent-memory", trialEveryTasks: 1 });
  expect(summary.memory.trialsRun).toBeGreaterThan(0);
  expect(verified.some((one) => /agent_\d+ propose/.test(one))).toBe(true);
  expect(verified.some((one) => /agent_\d+ vote/.test(one))).toBe(true);
});

test.each(["majority", "auction"])("an agent that is added later votes under %s", (protocol) => {
  const plan =
    "at 1 s: add an agent\nat 1 s: add an agent\nat 2 s: stop agent_01\nat 2 s: stop agent_02\nat 3 s: propose learning_rate = 0.00001";
  const { verified } = after(4.2, { protocol }, { plan });
  expect(verified).toEqual(expect.arrayContaining(["person add", "person propose"]));
  expect(verified.some((one) => /agent_0[45] vote/.test(one))).toBe(true);
});

const TTL = {
  name: "ttl",
  type: "integer",
  min: 1,
  max: 1_000,
  initial: 900,
  measure: (ttl) => Math.abs(ttl - 100),
};

test("agents tune a user's variable", () => {
  const { state, verified } = after(5, { trialEveryTasks: 1 }, { own: { variables: [TTL] } });
  expect(state.variables.ttl.value).toBeLessThan(900);
  expect(verified.some((one) => /agent_\d+ propose/.test(one))).toBe(true);
});

test("a user's code proposes under a name of its own, as the cluster", () => {
  const afterTask = (ctx, agent) => {
    if (agent.spec.id === "agent_01" && agent.learnt.tasks === 2)
      proposeAsync(ctx, { changes: [{ variable: "ttl", value: 100 }], proposer: "cache_service" });
    return agent;
  };
  const { state, verified } = after(
    4,
    {},
    { own: { variables: [TTL], cluster: () => ({ role: { afterTask } }) } },
  );
  expect(state.variables.ttl.value).toBe(100);
  expect(verified).toContain("cluster propose");
});
