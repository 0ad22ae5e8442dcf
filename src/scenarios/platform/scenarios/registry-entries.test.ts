// What becomes of the platform's entries when the backend changes or their holder dies, on one node.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import { readRegistryStatus } from "#foundation/registry/switching/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "../index.ts";

const SMALL = { nodes: 1, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 5_000 };

function play(seconds: number, plan: readonly string[], parameters: Parameters = {}, defects: string[] = []) {
  const inputs = scriptOf(plan.join("\n"), platform.actions);
  const run = new Run({ ...optionsFor("platform", 1, { ...SMALL, ...parameters }), inputs, defects });
  run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
  const [node] = run.world.nodes;
  return { run, node, entries: readRegistry(node).entries, violation: run.checks.firstViolation };
}

describe("every entry has its metadata after", () => {
  const metadataOf = (entries) => Object.fromEntries(entries.map(({ key, metadata }) => [key, metadata]));
  const atStart = metadataOf(play(0.4, []).entries);
  const [back, forward] = ["at 0.5 s: apply stage 0", (s: number) => `at ${s} s: apply stage 4`];
  const restart = (s: number) => `at ${s} s: kill n1:config_server`;

  test("the start", () => {
    expect(atStart.config_server).toEqual({ dependsOn: expect.any(Array) });
    expect(Object.values(atStart).filter((metadata) => Object.keys(metadata).length === 0)).toEqual([]);
  });

  test.each([
    ["a rollback to stage 0", 3, [back], {}, "legacy"],
    ["a rollback during which a service restarts", 3, [back, restart(1.5)], {}, "legacy"],
    ["a rollback and a roll forward", 10, [back, forward(7.5)], {}, "optimised"],
    ["a roll forward within the rollback window", 5.5, [back, restart(2.5), forward(3)], {}, "optimised"],
    ["a start at stage 0 and a roll forward", 3, [forward(0.5)], { stage: 0 }, "optimised"],
    [
      "the same, reverted",
      3.5,
      [forward(0.5), "at 3 s: revert the registry backend"],
      { stage: 0 },
      "legacy",
    ],
    ["a switch", 3, ["at 0.5 s: set the registry backend to table"], {}, "table"],
    ["a failover", 5.5, ["at 0.5 s: make the registry backend of n1 sick"], {}, "partitioned"],
  ])("%s", (_, seconds, plan, parameters, active) => {
    const { node, entries, violation } = play(seconds, plan, parameters);
    expect([readRegistryStatus(node).active, violation]).toEqual([active, undefined]);
    expect(metadataOf(entries)).toEqual(atStart);
  });
});

describe("dead_hold_nothing", () => {
  test.each([
    ["that the server has entered", "services/config_server", ["at 0.2 s: kill n1:config_server"]],
    ["that has entered itself", "agents/agent_02", ["at 1.2 s: add an agent", "at 1.9 s: kill n1:agent_02"]],
  ])("sees a registry that does not monitor a holder %s", (_, name, plan) => {
    expect(play(2, plan, {}, ["registry_forgets_monitor"]).violation).toMatchObject({
      checker: "dead_hold_nothing",
      text: expect.stringContaining(`${name} on n1 is still held`),
    });
  });

  test("excuses a caller that dies before its request for a monitor leaves, until the sweep", () => {
    const storm = "at 0.2 s: run a lookup storm on n1";
    const { run, node, entries } = play(0.2, [storm]);
    // The server enters the storm's first name. The storm enters all others itself, in one turn.
    while (readRegistry(node).entries.length <= entries.length + 1 && run.world.nowUs < 250_000)
      run.advance(run.world.nowUs + 5, Number.POSITIVE_INFINITY);
    const plan = [storm, `at ${(run.world.nowUs + 1) / 1_000} ms: kill n1:lookup_storm`];
    const dead = ({ node, entries }) => entries.filter(({ pid }) => node.find(pid) === undefined);
    const [before, after] = [play(0.9, plan), play(1.1, plan)];
    expect(dead(before)).not.toEqual([]);
    expect([dead(after), after.violation]).toEqual([[], undefined]);
  });
});
