// @module-tag slow
// The replicated backend as a switch target of the running platform, with every checker on.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readClusterNames, readRegistryStatus } from "#foundation/registry/switching/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

function open(plan) {
  const options = optionsFor("platform", 1, { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 });
  const run = new Run({ ...options, inputs: scriptOf(plan, platform.actions), isLean: true });
  const events = [];
  run.onDomainEvent = ({ name, data }) => name.startsWith("registry.") && events.push({ name, ...data });
  const at = (seconds) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return run.world.nodes;
  };
  return { at, events };
}

const homes = (nodes) =>
  nodes.map((node) =>
    readClusterNames(node, "agents")
      ?.toSorted((a, b) => a.key.localeCompare(b.key))
      .map(({ key, pid }) => `${key.slice(6)}@n${pid.node + 1}`)
      .join(" "),
  );

test("it takes over under load, outlives its server, and hands every entry back", () => {
  const { at, events } = open(`at 0.5 s: run a lookup storm on n1
    at 0.6 s: set the registry backend to replicated
    at 3.2 s: kill n2:process_registry
    at 3.6 s: set the registry backend to optimised`);
  expect(homes(at(3.5))).toEqual(Array(3).fill("01@n1 02@n2 03@n3"));
  const before = readRegistryStatus(at(3.5)[1]).entries;
  const nodes = at(6.5);
  expect(readRegistryStatus(nodes[1])).toMatchObject({ active: "optimised", entries: before, mismatches: 0 });
  expect(events.filter(({ name }) => name === "registry.rolled_back")).toEqual([]);
  expect(events.find(({ name }) => name === "registry.storm_finished")).toMatchObject({
    failed: 0,
    stale: 0,
    lost: 0,
  });
});

test("the sides of a partition disagree, and after it the newest incarnation has the name everywhere", () => {
  const { at } = open("at 0.5 s: set the registry backend to replicated\nat 3 s: cut off n3 for 5 s");
  const [first, second, cutOff] = homes(at(7.9));
  expect([first, cutOff]).toEqual([second, "03@n3"]);
  expect(first).toMatch(/^01@n1 02@n2 03@n[12]$/);
  expect(new Set(homes(at(11))).size).toBe(1);
});

test("a replaced copy that cannot learn of its successor from the Raft log loses the name", () => {
  const { at, events } = open(`at 0.5 s: set the registry backend to replicated
    at 3 s: suspend n3:consensus
    at 3 s: cut off n3 for 4 s`);
  const after = homes(at(9));
  expect(events.filter(({ name }) => name === "registry.name_lost")).toMatchObject([{ key: "agent_03" }]);
  expect(after).toEqual(Array(3).fill(expect.stringMatching(/03@n[12]$/)));
});
