// @module-tag slow
// The workload on the running platform: balancing, quotas, restart policies and the orchestrator.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readAgents, readCalls } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { matches } from "./model/directory.ts";
import { chooseAgent } from "./model/strategies.ts";
import { readCopy, readTraffic, readVariables, readWorkers } from "./readings.ts";

const QUIET = { agentsPerNode: 1, trialEveryTasks: 0, swingPercent: 0, jobsPerSecond: 8 };

function open(plan: string, parameters = {}) {
  const options = optionsFor("agent-pools", 1, { ...QUIET, ...parameters });
  const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions), isLean: true });
  const { nodes } = run.world;
  return (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    const copy = readCopy(nodes);
    const workers = Object.fromEntries(readWorkers(nodes, copy).map((one) => [one.agent, one]));
    const hasProcess = (agent: string) => nodes.some(({ names }) => names.has(agent));
    return {
      run,
      nodes,
      workers,
      hasProcess,
      traffic: readTraffic(nodes),
      variables: readVariables(nodes, copy),
    };
  };
}

test("a query needs all of its capabilities, its type and one of its health states", () => {
  const both = { capabilities: ["training", "evaluation"] };
  expect(["generalist", "trainer", "evaluator"].filter((type) => matches(type, "healthy", both))).toEqual([
    "generalist",
  ]);
  expect(matches("trainer", "healthy", { type: "evaluator" })).toBe(false);
  expect(matches("trainer", "degraded", { type: "trainer", health: ["healthy"] })).toBe(false);
  expect(matches("trainer", "degraded", {})).toBe(true);
});

test("each strategy chooses for its own reason", () => {
  const base = { type: "generalist", load: 2, cpu: 0.8, memory: 0.2, slowdown: 2 };
  const candidates = [
    { ...base, agent: "first" },
    { ...base, agent: "idle", cpu: 0.1 },
    { ...base, agent: "specialist", type: "trainer" },
    { ...base, agent: "fast", slowdown: 1 },
    { ...base, agent: "new", slowdown: null },
  ];
  const chosen = (strategy, turn = 0) => chooseAgent(strategy, candidates, turn)?.agent;
  expect([0, 1, 5].map((turn) => chosen("round_robin", turn))).toEqual(["first", "idle", "first"]);
  expect(chosen("resource_aware")).toBe("idle");
  expect(chosen("capability_based")).toBe("specialist");
  expect(chosen("performance_weighted")).toBe("fast");
  expect(chooseAgent("round_robin", [], 3)).toBeUndefined();
});

describe("after a crash", () => {
  const crashed = (policy: string, more = "") =>
    open(`at 0.1 s: use restart policy ${policy} on agent_02\nat 1.5 s: crash n2:agent_02\n${more}`, {
      restartDelayMs: 1_000,
    });

  test("immediate restarts at once, and the agent's jobs are assigned again", () => {
    const at = crashed("immediate");
    expect(at(1.7).hasProcess("agent_02")).toBe(true);
    expect(at(3).traffic).toMatchObject({ dropped: 0, trouble: null });
  });

  test("delayed restarts after the delay, from the saved state", () => {
    const at = crashed("delayed");
    const tasks = readAgents(at(1.49).nodes)[1].tasks;
    for (const seconds of [1.55, 2, 2.5]) expect(at(seconds).hasProcess("agent_02")).toBe(false);
    expect(at(3.8).workers.agent_02).toMatchObject({ status: "running", health: "healthy" });
    expect(readAgents(at(3.8).nodes)[1]).toMatchObject({ restarts: 1 });
    expect(readAgents(at(3.8).nodes)[1].tasks).toBeGreaterThanOrEqual(tasks);
  });

  test("manual waits for the user", () => {
    const at = crashed("manual", "at 4 s: start agent_02");
    expect(at(3.9).hasProcess("agent_02")).toBe(false);
    expect(at(3.9).workers.agent_02.status).toBe("crashed");
    expect(at(5).workers.agent_02.status).toBe("running");
  });

  test("never retires the agent", () => {
    const { workers, hasProcess } = crashed("never", "at 2.8 s: start agent_02")(3.5);
    expect(Object.keys(workers)).toEqual(["agent_01", "agent_03"]);
    expect(hasProcess("agent_02")).toBe(false);
  });
});

test("a leaking agent is warned, throttled, suspended and terminated, and a user can start it again", () => {
  const at = open("at 0.5 s: leak memory in agent_03\nat 12 s: start agent_03", {
    nodes: 1,
    agentsPerNode: 3,
    memoryQuotaRows: 1_200,
  });
  const stages = [];
  for (let seconds = 0.5; seconds <= 13; seconds += 0.25) {
    const { workers, nodes } = at(seconds);
    const stage = `${workers.agent_03.quota} ${readAgents(nodes)[2].status}`;
    if (stages.at(-1) !== stage) stages.push(stage);
  }
  const settled = [
    "ok running",
    "warn running",
    "throttle running",
    "suspend suspended",
    "terminate stopped",
  ];
  expect(stages.filter((stage) => settled.includes(stage))).toEqual([...settled, "ok running"]);
});

test("a killed balancer keeps its jobs, and jobs that nobody can run show as trouble", () => {
  const at = open(
    "at 1 s: stop agent_01\nat 1 s: stop agent_02\nat 3 s: kill n1:load_balancer\nat 6 s: start agent_01\nat 6 s: start agent_02",
  );
  const before = at(2.999).traffic;
  expect(before.open).toBeGreaterThan(3);
  expect(at(3.001).traffic).toMatchObject({ arrived: before.arrived, open: before.open });
  expect(at(6).traffic.trouble).toBe("jobs have waited over 3 s");
  expect(at(11).traffic).toMatchObject({ trouble: null, dropped: 0 });
});

test("under overload the excess is dropped, and still counts as arrived", () => {
  const { traffic } = open("", { nodes: 1, jobsPerSecond: 100 })(3);
  expect(traffic.trouble).toBe("dropping jobs");
  expect(traffic.arrivedPerSecond).toBeGreaterThan(80);
  expect(traffic.completed).toBeGreaterThan(5);
});

describe("the orchestrator", () => {
  test("makes its callers queue only while its flag is off", () => {
    const { nodes } = open("at 3 s: switch async_orchestration on", { async_orchestration: "off" })(6);
    const { blocking, cured } = readCalls(nodes).hotCalls.find(({ id }) => id === "async_orchestration");
    expect(Math.min(blocking.count, cured.count)).toBeGreaterThanOrEqual(6);
    expect(blocking.p99Ms).toBeGreaterThan(100);
    expect(cured.p99Ms).toBeLessThan(1);
  });

  test("reports typed errors", () => {
    const errorsAt = (reading) => reading.variables.map(({ lastRound }) => lastRound.split(":")[0]);
    const at = open("at 2.5 s: suspend n1:agent_01\nat 2.5 s: suspend n2:agent_02", { jobsPerSecond: 0 });
    expect(errorsAt(at(2.5))[1]).toBe("adaptation_failed");
    expect(errorsAt(at(4.5))).toEqual(["no_quorum", "no_quorum", "no_quorum"]);
  });
});

test("pools neither stop nor use the on-demand agents of multi-region", () => {
  const at = open("", {
    with: "multi-region",
    agentsPerNode: 2,
    poolSize: 1,
    onDemandAgents: 2,
    burstEveryS: 0,
    idleTimeoutS: 60,
  });
  const { workers, hasProcess, traffic } = at(4);
  expect(Object.keys(workers)).toEqual(["agent_01", "agent_02", "agent_03", "agent_04"]);
  expect(Object.values(workers).filter(({ status }) => status === "standby")).toHaveLength(1);
  expect(["agent_05", "agent_06"].map(hasProcess)).toEqual([true, true]);
  expect(traffic.completed).toBeGreaterThan(0);
});

test("the preset's summary has the pools' fields at its top level, and other scenarios have them in a section", () => {
  const summaryOf = (id: string, given: Parameters) => {
    const options = optionsFor(id, 1, { ...QUIET, ...given });
    const run = new Run({ ...options, isLean: true });
    run.advance(1_000_000, Number.POSITIVE_INFINITY);
    return options.scenario.summarize(run.world.nodes, options);
  };
  const { pools, ...platform } = summaryOf("platform", { with: "agent-pools", nodes: 3 });
  expect(Object.keys(pools)).toContain("workers");
  expect(Object.keys(summaryOf("agent-pools", {}))).toEqual([
    ...Object.keys(pools),
    ...Object.keys(platform),
  ]);
});
