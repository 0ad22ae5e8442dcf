// Auto-scaling, the orchestration variables and the comparison of strategies over a whole wave, and a user's table.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readAgents, readServerState } from "#mabeam/platform/index.ts";
import { provideTableReader } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readCopy, readTraffic, readVariables, readWorkers } from "./readings.ts";

provideTableReader(readTableTask);

function open(plan: string, parameters = {}, resources = {}) {
  const options = optionsFor("agent-pools", 1, { trialEveryTasks: 0, ...parameters });
  const inputs = scriptOf(plan, options.scenario.actions);
  const run = new Run({
    ...options,
    resources: { ...options.resources, ...resources },
    inputs,
    isLean: true,
  });
  const { world } = run;
  return (seconds: number) => {
    run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    const { nodes } = world;
    const running = readAgents(nodes).filter(({ pid }) => pid !== null).length;
    return { run, world, nodes, running, traffic: readTraffic(nodes), copy: readCopy(nodes) };
  };
}

describe("agent-pools", { timeout: 120_000 }, () => {
  test("agents are stopped in the trough and started at the crest, and all three variables adapt", () => {
    const at = open("");
    const [trough, crest, end] = [at(6).running, at(18).running, at(34)];
    expect(crest).toBeGreaterThan(Math.max(trough, end.running));
    expect(end.traffic.dropped).toBe(0);
    expect(new Set(end.copy.state.changes.map(({ variable }) => variable)).size).toBe(3);
    expect(end.copy.state.variables.strategy.value).not.toBe("round_robin");
    expect(
      end.run.checks
        .states()
        .slice(0, 5)
        .every(({ checked }) => checked > 0),
    ).toBe(true);
  });

  test("every strategy spreads the same 30 jobs, and round robin is the slowest", () => {
    const { compared } = open("at 0.5 s: compare the strategies", { poolSize: 1 })(12).copy.state;
    expect(compared.map(({ completed }) => completed)).toEqual([30, 30, 30, 30]);
    for (const { jobsByAgent } of compared) {
      expect(Object.keys(jobsByAgent).length).toBeGreaterThanOrEqual(7);
      expect(Math.max(...Object.values(jobsByAgent))).toBeLessThanOrEqual(6);
    }
    const [roundRobin, ...others] = compared.map(({ meanUs }) => meanUs);
    expect(roundRobin).toBeGreaterThan(Math.max(...others));
  });

  test("a local topology keeps jobs on their node, and a mesh does not", () => {
    const at = open("at 4 s: route jobs by mesh topology", {
      poolSize: 3,
      topology: "local",
      swingPercent: 0,
    });
    expect(at(4).traffic.remotePercent).toBe(0);
    expect(at(8).traffic.remotePercent).toBeGreaterThan(40);
  });

  test("rebalancing moves jobs out of the queues that round robin builds", () => {
    const load = {
      poolSize: 3,
      topology: "mesh",
      strategy: "round_robin",
      swingPercent: 0,
      jobsPerSecond: 35,
    };
    const [on, off] = [true, false].map((rebalancing) => open("", { ...load, rebalancing })(6).traffic);
    expect([on.rebalanced > 5, off.rebalanced]).toEqual([true, 0]);
    expect(on.p95Ms).toBeLessThan(off.p95Ms);
  });

  test("throttling brings an agent back under its CPU quota", () => {
    const at = open("", { nodes: 1, cpuQuotaPercent: 25, jobsPerSecond: 10, swingPercent: 0 });
    const levels = Array.from({ length: 20 }, (_, half) => {
      const { nodes, copy } = at((half + 1) / 2);
      return readWorkers(nodes, copy)[1].quota;
    });
    expect(levels.filter((level, i) => level !== levels[i - 1]).join(" ")).toContain("warn throttle warn");
  });

  test.each([
    [{ kind: "kill_process", reason: "kill" }, "coordination_exception"],
    [{ kind: "hang_process" }, "timeout"],
  ])("a round whose task gets %o fails with %s, and the next one succeeds", (fault, error) => {
    const at = open("", { agentsPerNode: 1 });
    let [seconds, round] = [1, undefined];
    while (round === undefined) {
      seconds += 0.005;
      round = at(seconds).nodes.flatMap((node) => readServerState(node, "orchestrator").running)[0];
    }
    giveInput(at(seconds).world, { ...fault, target: round.task.pid.toString() });
    const lastRound = ({ nodes, copy }) => readVariables(nodes, copy)[0].lastRound;
    expect(lastRound(at(seconds + (error === "timeout" ? 2.01 : 0.1)))).toContain(error);
    expect(lastRound(at(seconds + 4))).toContain("in service");
  });

  test.each(["species", "body_mass_g"])("jobs run on the penguins' %s", (target) => {
    const table = readFileSync(new URL("../../ml/learning/data/penguins.csv", import.meta.url));
    const { traffic } = open("", { data: "table.csv", target }, { "table.csv": new Uint8Array(table) })(4);
    expect(traffic.completed).toBeGreaterThan(10);
    expect(traffic.evaluationLoss).toBeGreaterThan(0);
  });
});
