// @module-tag slow
// Outages of single servers: what is noticed, and what goes on working.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import {
  readAgentStates,
  readAlertHistory,
  readHealth,
  readStatus,
  summarizePlatform,
} from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const SMALL = { nodes: 1, agentsPerNode: 2 };

function open(plan: string, parameters: Parameters = {}, defects: string[] = []) {
  const options = optionsFor("platform", 3, { ...SMALL, ...parameters });
  const run = new Run({
    ...options,
    inputs: scriptOf(plan, options.scenario.actions),
    defects,
    isLean: true,
  });
  return (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return run.world;
  };
}

function stalls({ nodes }) {
  return readAlertHistory(nodes).filter(({ rule }) => rule === "search_stalled");
}

describe("an outage", { timeout: 60_000 }, () => {
  test("of the registry stops the search only without the fallback", () => {
    const plan = "at 1 s: suspend n1:process_registry for 20 s";
    const accuracyWith = (faults: string, defects: string[] = []) =>
      summarizePlatform(open(faults, {}, defects)(16).nodes).accuracy;
    const undisturbed = accuracyWith("");
    expect(accuracyWith(plan)).toBeGreaterThan(undisturbed - 0.05);
    expect(accuracyWith(plan, ["search_needs_registry"])).toBeLessThan(undisturbed - 0.2);
  });

  test("of the helpers' supervisor does not delay a vote", () => {
    const plan = "at 0.5 s: suspend n1:helper_supervisor for 9 s\nat 3 s: propose learning_rate = 0.05";
    const { proposals } = summarizePlatform(open(plan, { trialEveryTasks: 0 })(4).nodes);
    expect(proposals[0]?.outcome).toBe("accepted");
  });

  test.each(["comms", "data_pool"])("of %s leaves the agents fresh examples", (name) => {
    const { nodes } = open(`at 1 s: suspend n1:${name} for 20 s`, { trialEveryTasks: 0 })(9);
    expect([...readAgentStates(nodes).values()].map(({ data }) => data.echoSeed)).toEqual([null, null]);
  });

  test.each(["circuit_breakers", "feature_flags", "data_guard"])("of %s lowers health and alerts", (name) => {
    const until = open(`at 1 s: suspend n1:${name} for 3 s`, { taskEveryMs: 5_000 });
    expect(readHealth(until(3.9).nodes).health).toBeLessThan(1);
    expect(readStatus(until(3.9))).toMatchObject({ word: "Degraded", cause: `${name} on n1 is unhealthy` });
    expect(readHealth(until(6).nodes).health).toBe(1);
    expect(readAlertHistory(until(6).nodes)).toMatchObject([
      { rule: "service_unhealthy", subject: `n1:${name}`, resolvedAtUs: expect.any(Number) },
    ]);
  });

  test("that lasts ends with a restart of a server, but not of a supervisor", () => {
    const plan = `at 0.3 s: configure health.restart_after_ms = 3000
at 1 s: suspend n1:circuit_breakers
at 1 s: suspend n1:comms_sup`;
    const { cause } = readStatus(open(plan, { taskEveryMs: 5_000 })(8));
    expect(cause).toBe("comms_sup on n1 is unhealthy");
  });
});

describe("the status", { timeout: 60_000 }, () => {
  test("goes from Starting to Healthy with nothing between", () => {
    const until = open("");
    const words = Array.from({ length: 40 }, (_, step) => readStatus(until(step / 20)).word);
    expect([...new Set(words)]).toEqual(["Starting", "Healthy"]);
  });

  test.each([
    ["at 1 s: suspend n1:agent_01 for 9 s", {}, "agent_01 is not answering"],
    ["at 1 s: suspend n1:alerts for 9 s", {}, "alerts on n1 is unhealthy"],
    ["at 3 s: crash n4", { nodes: 3, agentsPerNode: 1, with: "kubernetes" }, "n4 is down"],
  ])("is not Healthy after %s", (plan, parameters, cause) => {
    const world = open(plan, { taskEveryMs: 5_000, ...parameters })(4);
    expect(readStatus(world)).toMatchObject({ word: "Degraded", cause });
  });
});

describe("the alert on a stalled search", { timeout: 60_000 }, () => {
  test.each([
    ["variables hangs", "at 1 s: suspend n1:variables for 11 s", {}],
    ["consensus hangs", "at 1 s: suspend n1:consensus for 11 s", {}],
    [
      "a vote waits for silent agents",
      "at 0.9 s: make agent_01 silent\nat 0.9 s: make agent_02 silent\nat 1 s: propose momentum = 0.7\nat 12 s: make agent_01 correct\nat 12 s: make agent_02 correct",
      { deadlineMs: 11_000 },
    ],
  ])("fires and resolves when %s", (_name, plan, parameters) => {
    const until = open(plan, parameters);
    expect(stalls(until(11.5))).toMatchObject([{ subject: "n1", resolvedAtUs: null }]);
    expect(readStatus(until(11.5)).word).not.toBe("Healthy");
    expect(stalls(until(16))).toMatchObject([{ resolvedAtUs: expect.any(Number) }]);
    expect(readStatus(until(16)).word).toBe("Healthy");
  });

  test("fires when no agent gets a turn for a trial", () => {
    const until = open("at 0.5 s: suspend n1:process_registry for 18 s", {}, ["search_needs_registry"]);
    expect(stalls(until(17))).toMatchObject([{ subject: "n1", resolvedAtUs: null }]);
  });

  test("stays silent while the search is switched off", () => {
    expect(stalls(open("at 1 s: suspend n1:variables for 11 s", { trialEveryTasks: 0 })(11.5))).toEqual([]);
  });
});
