// The two ways in which n2 can switch its backend.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import type { LookupFigures } from "../model/lookup-figures.ts";
import { readLookups } from "../readings/lookups.ts";

function acrossTheSwitch(switchBy: string) {
  const run = new Run(optionsFor("unused-setting", 1, { switchBy, switchAtS: 2 }));
  const [before, after] = [1_900_000, 5_000_000].map((us) => {
    run.advance(us, Number.POSITIVE_INFINITY);
    return readLookups(run.world.nodes[1] as Node);
  }) as [LookupFigures, LookupFigures];
  expect(run.checks.firstViolation).toBeUndefined();
  return { failed: after.failed - before.failed, direct: after.direct - before.direct };
}

test("lookups fail across a restart, and none across a switch by dual write", () => {
  expect(acrossTheSwitch("restart").failed).toBeGreaterThan(0);
  const live = acrossTheSwitch("dual_write");
  expect(live.failed).toBe(0);
  expect(live.direct).toBeGreaterThan(100);
});
