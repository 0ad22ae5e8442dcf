// Stages and flags, set by parameters and by plans.

import { expect, test } from "vitest";
import { Run } from "../../../analysis/run/run.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import { FLAGS, flagsAtStage, platform, readStage } from "../index.ts";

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
