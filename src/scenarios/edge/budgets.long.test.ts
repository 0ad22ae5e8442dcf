// The budgets under every coordination protocol, and for the work of other features.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { computeThen, readProposals, readServerState, readTeam } from "#mabeam/platform/index.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { energyMjOf, meterOf } from "./model/device.ts";
import { readDevices } from "./readings.ts";

const ONE_DEVICE = { nodes: 4, outages: 0, trialEveryTasks: 0, memoryKilobytes: 1_000, chargeMilliwatts: 0 };

function open(parameters, { plan = "", defects = [], features = undefined } = {}) {
  const options = optionsFor("edge", 1, { ...ONE_DEVICE, ...parameters });
  const scenario = features ? options.scenario.withFeatures(features).value : options.scenario;
  const inputs = plan === "" ? [] : scriptOf(plan, scenario.actions);
  const run = new Run({ ...options, scenario, defects, inputs, isLean: true });
  const { nodes } = run.world;
  return (seconds: number) => {
    run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
    const agent = readServerState(nodes[3], "agent_04");
    const violated = run.checks.firstViolation?.checker;
    const [proposal] = readProposals(nodes);
    const votes = readTeam(nodes).proposals[0]?.votes;
    return { votes, agent, device: readDevices(nodes)[0], mj: meterOf(agent).batteryMj, proposal, violated };
  };
}

describe.each(PROTOCOLS)("under %s", (protocol) => {
  // No task is due during the vote, so all that the battery loses is the vote's.
  const idle = { protocol, meteredVotes: true, taskEveryMs: 10_000, batteryMillijoules: 5_000 };
  const plan = "at 1.5 s: propose learning_rate = 0.05";

  test("a device pays for each measurement and for what it sends", () => {
    const at = open(idle, { plan });
    const before = at(1.4);
    const { agent, device, mj, violated } = at(3.5);
    expect(violated).toBeUndefined();
    expect(agent.evaluations.length).toBeGreaterThan(0);
    expect(device.jobsMj).toBeGreaterThanOrEqual(agent.evaluations.length * energyMjOf(agent, "comparison"));
    const sentMj = before.mj - mj - device.jobsMj;
    expect(sentMj).toBeCloseTo(device.messagesMj);
    expect(sentMj).toBeGreaterThan(protocol === "majority" ? 0.01 : 0.1);
  });

  test("with an empty battery it measures nothing, and sends nothing", () => {
    const { agent, device, mj, proposal, violated } = open(idle, {
      plan: `at 1 s: set the battery of agent_04 to 0 %\n${plan}`,
    })(protocol === "refinement" ? 8.5 : 5.5);
    expect(violated).toBeUndefined();
    expect([mj, agent.evaluations.length]).toEqual([0, 0]);
    expect(device.unsentMessages).toBeGreaterThan(0);
    expect(proposal.for + proposal.against).toBe(3);
  });

  test("without the memory it abstains, and the invariant finds one that measures anyway", () => {
    const small = { ...idle, memoryKilobytes: 80 };
    const { agent, device, violated } = open(small, { plan })(2.5);
    expect(violated).toBeUndefined();
    expect(agent.evaluations).toEqual([]);
    expect(device.declined).toBeGreaterThan(0);
    expect(open(small, { plan, defects: ["edge_ignores_memory"] })(2.5).violated).toBe("edge_memory_budget");
  });
});

test("a majority vote that the battery has held back is sent once it has charged", () => {
  const parameters = { meteredVotes: true, cloudNodes: 2, taskEveryMs: 10_000, batteryMillijoules: 5_000 };
  const plan = `at 1 s: set the battery of agent_04 to 0 %
    at 1 s: set the battery of agent_03 to 0 %
    at 1.5 s: propose learning_rate = 0.05
    at 2.5 s: set the battery of agent_04 to 1 %`;
  const at = open(parameters, { plan });
  const voters = (seconds: number) =>
    at(seconds)
      .votes.map(({ agent }) => agent)
      .sort();
  expect(at(2.4)).toMatchObject({ votes: [], device: { unsentMessages: 1 } });
  expect(voters(7.2)).toEqual(["agent_01", "agent_02", "agent_04"]);
});

test.each([
  ["edge", {}, false],
  ["edge", { with: "security" }, true],
  ["platform", { with: "edge" }, true],
])("%s with %o meters majority votes: %s", (id, given, isMetered) => {
  expect(optionsFor(id, 1, given).parameters.meteredVotes).toBe(isMetered);
});

test.each(["weighted", "pbft"])(
  "a session under %s that needs the devices takes longer on slow links",
  (protocol) => {
    const durationUs = (bandwidthKbps: number): number => {
      const parameters = {
        protocol,
        bandwidthKbps,
        cloudNodes: 1,
        taskEveryMs: 10_000,
        batteryMillijoules: 5_000,
      };
      const { proposal } = open(parameters, { plan: "at 3 s: propose learning_rate = 0.05" })(7);
      return proposal.decidedUs - proposal.openedUs;
    };
    expect(durationUs(200)).toBeGreaterThan(durationUs(50_000) + 50_000);
  },
);

test.each(["agent-pools", "compute-market", "ml-sessions", "federated", "automl"])(
  "the jobs of %s drain a device's battery, and stop before it is empty",
  (feature) => {
    const parameters = { with: feature, batteryMillijoules: 400, poolSize: 2, phaseMs: 500 };
    const known = optionsFor("edge", 1, { with: feature }).parameters;
    const at = open(Object.fromEntries(Object.entries(parameters).filter(([name]) => name in known)));
    const { device, mj, violated } = at(6);
    expect(violated).toBeUndefined();
    expect(device.jobsMj).toBeGreaterThan(0);
    expect(mj).toBeLessThanOrEqual(400 - device.jobsMj);
  },
);

describe("a user's job that costs three full batteries", () => {
  const features = [
    {
      id: "heavy",
      title: "Heavy",
      summary: "One long job after the first task.",
      cluster: () => ({
        role: {
          mayTrain: (_ctx, agent) => agent.learnt.tasks === 0,
          afterTask: (ctx, agent) => computeThen(ctx, agent, 30_000_000, "heavy_done"),
          onMessage: (ctx, message, agent) =>
            message === "heavy_done" ? { ...agent, doneUs: ctx.now() } : undefined,
        },
      }),
    },
  ];
  const parameters = { batteryMillijoules: 100, chargeMilliwatts: 100 };

  test("waits until the charger has supplied its energy, and then runs", () => {
    const { agent, violated } = open(parameters, { features })(6);
    expect(violated).toBeUndefined();
    // The missing 200 mJ take 2 s, and the job itself 0.6 s.
    expect(agent.doneUs).toBeGreaterThan(3_000_000);
  });

  test("breaks the battery invariant if the device does not wait", () => {
    const at = open(parameters, { features, defects: ["edge_ignores_battery"] });
    expect(at(2).violated).toBe("edge_battery_budget");
  });
});

test("a device neither sends nor takes weights where the market forbids free sharing", () => {
  const syncsWith = (sharing: string) =>
    open({ with: "compute-market", sharing, batteryMillijoules: 5_000 })(5).device.syncs;
  expect(syncsWith("market")).toBe(0);
  expect(syncsWith("free")).toBeGreaterThan(0);
});
