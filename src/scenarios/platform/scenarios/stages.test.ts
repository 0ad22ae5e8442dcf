// @module-tag slow
// Stages and flags, set by parameters and by plans.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { reportOf } from "#api/run-report.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import {
  FLAGS,
  flagsAtStage,
  readAgents,
  readCensus,
  readHealth,
  readProposals,
  readStage,
} from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "../index.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };

function runFor(seconds: number, plan: string, parameters: Parameters = {}): Run {
  const inputs = plan === "" ? [] : scriptOf(plan, platform.actions);
  const run = new Run({ ...optionsFor("platform", 1, { ...SMALL, ...parameters }), inputs });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return run;
}

test("flags have distinct ids, and break only checkers that the platform has", () => {
  expect(new Set(platform.parameters.map(({ name }) => name)).size).toBe(platform.parameters.length);
  const checkers = platform.checkers.map(({ id }) => id);
  const broken = FLAGS.flatMap(({ breaks = [] }) => breaks).filter((id) => !id.startsWith("converges_"));
  expect(broken.filter((id) => !checkers.includes(id))).toEqual([]);
});

test("a flag's parameter overrides the stage", () => {
  const { world } = runFor(0.1, "", { stage: 1, distributed_supervision: "on" });
  const flags = { ...flagsAtStage(1), distributed_supervision: true };
  expect(readStage(world.nodes)).toEqual({ stage: 1, flags });
});

test("a node that was down gets the changes from its peers, and keeps them over a restart in isolation", () => {
  const plan = `at 1 s: crash n3 for 1 s
    at 1.2 s: apply stage 3
    at 1.4 s: switch distributed_supervision on
    at 3 s: split n3 | n1 n2
    at 3.1 s: crash n3 for 100 ms`;
  const { world } = runFor(3.5, plan, { stage: 2 });
  const flags = { ...flagsAtStage(3), distributed_supervision: true };
  for (const node of world.nodes) expect(readStage([node])).toEqual({ stage: 3, flags });
});

function orphansOf({ world }: Run): readonly string[] {
  return readCensus(world.nodes).orphans.map(({ label }) => label);
}

test("at stage 0 the agents train and vote, and the orphans are an expected failure", () => {
  const run = runFor(8, "at 2 s: propose learning_rate = 0.03", { stage: 0 });
  expect(run.stopped).toBe(false);
  expect(readProposals(run.world.nodes)[0]?.state).toBe("settled");
  for (const { tasks } of readAgents(run.world.nodes)) expect(tasks).toBeGreaterThan(2);
  const { invariants } = reportOf(run, { untilUs: 0, inputs: [] });
  expect(invariants.filter(({ violation }) => violation !== null)).toEqual([]);
  expect(invariants.find(({ id }) => id === "no_orphan")?.expectedFailure).toMatch(
    /has no supervisor \(expected: /,
  );
});

test("a seeded bug still stops a run that has expected failures", () => {
  const options = optionsFor("platform", 1, { ...SMALL, stage: 0 });
  const run = new Run({ ...options, defects: ["foundation_ignores_dependencies"] });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe("services_start_in_order");
});

test("stages can be rolled back and applied on the running system, which revives what had died", () => {
  const run = runFor(3, "at 1 s: apply stage 0\nat 2 s: kill n2:health_monitor\nat 3.1 s: apply stage 4");
  expect(orphansOf(run)).toEqual(expect.arrayContaining(["alerts", "health_monitor", "service_registry"]));
  run.advance(7_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  expect(orphansOf(run)).toEqual([]);
  expect(readHealth(run.world.nodes).health).toBe(1);
});

test.each([
  ["assignment_placeholder", 3, 4],
  ["registration_placeholder", 3, 4],
  ["stop_placeholder", 0, 1],
])("%s leaks until its flag is switched on", (kind, atBoot, afterMove) => {
  const run = runFor(1, `at 1.5 s: migrate agent_01 to n2\nat 2.5 s: switch no_${kind} on`, {
    [`no_${kind}`]: "off",
  });
  expect(orphansOf(run)).toEqual(Array(atBoot).fill(kind));
  run.advance(2_400_000, Number.POSITIVE_INFINITY);
  expect(orphansOf(run)).toEqual(Array(afterMove).fill(kind));
  run.advance(2_600_000, Number.POSITIVE_INFINITY);
  expect(orphansOf(run)).toEqual([]);
});
