// Each named moment shows what its story says.

import { expect } from "vitest";
import { readConsensus } from "../../dev/testkit/sim/read-consensus.ts";
import { justBefore, testMoments } from "../../dev/testkit/sim/test-moments.ts";
import { MOMENTS } from "./moments.ts";

testMoments(MOMENTS, {
  "three-against-two"(run) {
    const commits = readConsensus(run.world).map(({ commitIndex }) => commitIndex);
    expect(Math.min(...commits.slice(2))).toBeGreaterThan(Math.max(...commits.slice(0, 2)));
    expect(run.notes.map(({ record }) => record.atUs)).toContain(run.world.nowUs - 2_000_000);
    expect(run.world.inputs.find(({ atUs }) => atUs === 14_000_000)?.action.kind).toMatch(/heal|rejoin/);
  },
  "nobody-moves-alone"(run) {
    expect(justBefore(run, "variables.activated", 20_000)).toHaveLength(1);
    expect(justBefore(run, "agent.applied", 20_000)).toHaveLength(4);
    run.advance(run.world.nowUs + 50_000, Number.POSITIVE_INFINITY);
    expect(justBefore(run, "agent.applied", 70_000)).toHaveLength(10);
  },
});
