// @module-tag slow
// The agents agree on a change, it does harm, and its probation rolls it back. With `alignMs`, they switch at one moment.

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readAgent } from "#mabeam/agents/core/index.ts";
import { readVariables } from "#mabeam/variables/read-cluster-variables.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

function runFor(
  seconds: number,
  seed: number,
  parameters: Parameters,
  inputs: readonly InputRecord[] = [],
): Run {
  const run = new Run({ ...optionsFor("variable-rollback", seed, parameters), inputs });
  run.advance(seconds * SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run;
}

function listVersions(run: Run): readonly unknown[] {
  const { history = [] } = readVariables(run.world.nodes).variables["learning_rate"] ?? {};
  return history.map(({ value, rollback }) => [value, rollback?.reason]);
}

const ROLLED_BACK = [
  [0.002, undefined],
  [0.3, undefined],
  [0.002, "guard"],
];

it.each([1, 2])("seed %i: accepted by measurement, rolled back on probation, used by nobody", (seed) => {
  const run = runFor(6, seed, {});
  expect(listVersions(run)).toEqual(ROLLED_BACK);
  expect(readVariables(run.world.nodes).proposals[0]?.state).toBe("rolled_back");
  const agents = run.world.nodes.flatMap((node) => node.processes().flatMap((one) => readAgent(one) ?? []));
  const used = agents.map(
    ({ applied }) => applied.find(({ variable }) => variable === "learning_rate")?.value,
  );
  expect(used).toEqual(Array.from({ length: 10 }, () => 0.002));
});

it("the script's second change is accepted, and the operator rolls it back", () => {
  expect(listVersions(runFor(11, 42, {})).slice(3)).toEqual([
    [0.018, undefined],
    [0.002, "operator"],
  ]);
});

it.each(["fromUs", "untilUs"] as const)("the suggested change fails its probation at its %s", (end) => {
  const { world } = runFor(0, 42, { scripted: false });
  const { action, within } = world.scenario.invitation(world);
  const atUs = within[end];
  expect(listVersions(runFor(atUs / SECOND_US + 4, 42, { scripted: false }, [{ atUs, action }]))).toEqual(
    ROLLED_BACK,
  );
});

it("with alignMs all agents switch at one moment, and those of a node that is cut off stop training", () => {
  const cut = {
    atUs: 4 * SECOND_US,
    action: { kind: "partition", target: "network", group: ["n5"] },
  } as const;
  const events = runFor(6, 42, { alignMs: 600, agentsPerNode: 1, examplesPerTask: 32 }, [cut]).domain.since(
    0,
  );
  const activatedUs = events.find(({ name }) => name === "variables.activated")?.atUs ?? Number.NaN;
  const switches = events
    .filter(({ name, data }) => name === "agent.applied" && data.value === 0.3)
    .map(({ atUs }) => atUs);
  expect(switches.length).toBeGreaterThanOrEqual(5);
  expect(Math.min(...switches) - activatedUs).toBeGreaterThan(500_000);
  expect(Math.max(...switches) - Math.min(...switches)).toBeLessThan(20_000);
  const training = events.filter(({ name, atUs }) => name === "agent.task_finished" && atUs > 5_200_000);
  expect(new Set(training.map(({ node }) => node))).toEqual(new Set([0, 1, 2, 3]));
});
