// @module-tag slow
// Resetting the configuration, and pushing changes to the agents.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readAgentStates, readConfig } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 60_000 };

function play(seconds: number, plan: string, parameters: Parameters = {}, defects: string[] = []) {
  const options = optionsFor("platform", 2, { ...SMALL, ...parameters });
  const run = new Run({
    ...options,
    inputs: scriptOf(plan, options.scenario.actions),
    defects,
    isLean: true,
  });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  const { nodes } = run.world;
  const { settings } = readConfig(nodes);
  return {
    violated: run.checks.firstViolation?.checker,
    changed: Object.fromEntries(
      settings.filter((one) => one.value !== one.initial).map((one) => [one.path, one.value]),
    ),
    stale: settings.flatMap(({ staleOn }) => staleOn),
    tasks: [...readAgentStates(nodes).values()].map(({ learnt }) => learnt.tasks),
  };
}

describe("a reset", () => {
  const change = "at 0.3 s: configure events.retention = 500\nat 0.3 s: configure health.timeout_ms = 900";

  test.each([
    ["restores every setting on every node", "at 1 s: reset the configuration", {}],
    ["reaches a node that was cut off", "at 0.8 s: cut off n3 for 1 s\nat 1 s: reset the configuration", {}],
    ["survives a restart", "at 1 s: reset the configuration\nat 2 s: kill n1:config_server", {}],
    [
      "keeps its place among changes that wait for a hung server",
      `at 0.6 s: suspend n1:config_server for 3 s
at 1 s: configure config.cache_ttl_ms = 5
at 1.1 s: reset the configuration
at 1.2 s: configure events.retention = 700`,
      { "events.retention": 700 },
    ],
  ])("%s", (_name, plan, changed) => {
    const { tasks: _tasks, ...outcome } = play(7, `${change}\n${plan}`);
    expect(outcome).toEqual({ changed, stale: [], violated: undefined });
  });

  test("that deletes the changes is caught", () => {
    const { violated } = play(2, `${change}\nat 1 s: reset the configuration`, {}, ["config_reset_deletes"]);
    expect(violated).toBe("config_survives_restart");
  });
});

describe("a shorter task interval", () => {
  const shorten = "at 2 s: configure agents.task_interval_ms = 500";

  test.each([
    ["at once", ""],
    [
      "after the config servers have restarted",
      "at 1 s: kill n1:config_server\nat 1 s: kill n2:config_server",
    ],
    ["in an agent that starts later", "at 1.5 s: stop agent_02\nat 2.1 s: start agent_02"],
    ["once, however often it changes", "at 1.9 s: configure agents.task_interval_ms = 600"],
  ])("takes effect %s", (_name, plan) => {
    const { tasks, violated } = play(5, `${plan}\n${shorten}`);
    expect(violated).toBeUndefined();
    expect(tasks.map((count) => count >= 4 && count <= 7)).toEqual([true, true, true]);
  });

  test("that other nodes do not push is caught", () => {
    expect(play(5, shorten, {}, ["config_pushes_only_own"]).violated).toBe("config_reaches_agents");
  });
});
