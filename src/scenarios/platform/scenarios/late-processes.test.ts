// @module-tag slow

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { whyImpossible } from "#beam/world/impossible-action.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

test.each([0, 1, 2, 3, 4])("a plan can name every process that runs at stage %i", (stage) => {
  const parameters = { nodes: 1, agentsPerNode: 1, trialEveryTasks: 0, stage };
  const run = new Run({ ...optionsFor("platform", 1, parameters), checks: false });
  run.advance(1_500_000, Number.POSITIVE_INFINITY);
  const names = [...run.world.nodes[0].names.keys()];
  const refusalOf = (name: string) =>
    whyImpossible(run.world, { kind: "kill_process", target: `n1:${name}`, reason: "kill" });
  expect(names).toContain("health_monitor");
  expect(names.flatMap((name) => refusalOf(name) ?? [])).toEqual([]);
  expect(refusalOf("helth_monitor")).toContain("there is no process");
});
