// @module-tag slow

import { expect, test } from "vitest";
import { exportRun } from "#analysis/exports/exports.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { loadFolderFormat } from "#catalog/load-format.ts";
import { readAgents } from "#mabeam/platform/index.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { readEntries, readMemories, summarizeMemory } from "./readings.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

const format = await loadFolderFormat("memory");

const { campaignParameters } = scenarioNamed("agent-memory");

function at(run, seconds) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run.world.nodes;
}

function importing(text, name = "memory.json", nodes = 3) {
  const options = optionsFor("agent-memory", 1, { ...campaignParameters, nodes, memory: name });
  const resources = { ...options.resources, [name]: new TextEncoder().encode(text) };
  return openRun("agent-memory", 1, { ...options, scenario: scenarioNamed("agent-memory"), resources });
}

test("an agent keeps its memory through a crash and a failover, until it is erased", () => {
  const run = openRun("agent-memory", 1);
  const idsAt = (seconds) =>
    readMemories(at(run, seconds))
      .get("agent_01")
      .entries.map(({ id }) => id);
  const ids = idsAt(8);
  expect(ids.length).toBeGreaterThan(3);
  giveInput(run.world, { kind: "kill_process", target: "n1:agent_01" });
  expect(idsAt(10)).toEqual(expect.arrayContaining(ids));
  giveInput(run.world, { kind: "crash_node", target: "n1" });
  expect(idsAt(15)).toEqual(expect.arrayContaining(ids));
  expect(readAgents(run.world.nodes)[0]).toMatchObject({ status: "running", restarts: 2 });
  giveInput(run.world, { kind: "erase_memory", target: "agent_01" });
  expect(idsAt(15.5)).not.toContain(ids[0]);
});

test("an exported memory is imported whole, under any file name", () => {
  const source = openRun("agent-memory", 2);
  const withoutIds = (entries) => entries.map(({ id: _id, ...entry }) => entry);
  const entries = withoutIds(readEntries(at(source, 3)));
  const { text } = exportRun(source, format).value;
  const [first, second] = [importing(text), importing(text, "other.json")];
  expect(withoutIds(readEntries(at(first, 0.5)))).toEqual(entries);
  at(second, 0.5);
  expect(second.world.hash()).toBe(first.world.hash());
  expect(exportRun(openRun("rate-limiting", 1), format).error).toContain("keep no memory");
});

test("remembered failures skip a trial and turn a vote", () => {
  const from = { learningRate: 0.01, momentum: 0.5, batchSize: 32 };
  const failure = { from, to: { ...from, learningRate: 0.03 }, loss: 2.3, gain: -0.5, margin: 0.01 };
  const text = JSON.stringify({ format: "mabeam-agent-memory", version: 1, entries: [failure, failure] });
  const run = importing(text);
  at(run, 0.9);
  giveInput(run.world, { kind: "propose", target: "learning_rate", value: 0.03 });
  const retrievals = [...readMemories(at(run, 3)).values()].flatMap((memory) => memory.retrievals);
  expect(retrievals).toContainEqual(
    expect.objectContaining({ kind: "vote", without: "accept", decision: "reject" }),
  );
  // Alone, so that no teammate changes a variable before the agent reaches that trial.
  const quiet = importing(text, "memory.json", 1);
  expect(summarizeMemory(at(quiet, 3)).trialsSkipped).toBeGreaterThan(0);
});

test.each(["species", "body_mass_g"])("agents remember trials on the penguins' %s", (target) => {
  const nodes = at(openOnTable("agent-memory", { target, nodes: 1, agentsPerNode: 3 }), 15);
  expect(summarizeMemory(nodes).entries).toBeGreaterThan(10);
  expect(readAgents(nodes)[0].accuracy).toBeGreaterThan(0.7);
});

test.each(SEEDED_BUGS)("$checker finds $id", ({ id, checker }) => {
  const inputs = [{ atUs: 3_000_000, action: { kind: "kill_process", target: "n1:agent_01" } }];
  const run = openRun("agent-memory", 1, { defects: [id], inputs });
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
