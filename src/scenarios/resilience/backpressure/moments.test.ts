// Each named moment shows what its story says.

import { expect } from "vitest";
import { justBefore, testMoments } from "../../../dev/testkit/sim/test-moments.ts";
import { MOMENTS } from "./moments.ts";
import { readLanes } from "./readings/lanes.ts";

testMoments(MOMENTS, {
  "doomed-call"(run) {
    const [lane] = readLanes(run.world.nodes);
    expect(lane?.waiting).toBeGreaterThan(2_450);
    expect(lane?.waiting).toBeLessThan(2_550);
    expect(justBefore(run, "load.call_timed_out", 25_000_000)).toEqual([]);
    run.advance(30_500_000, Number.POSITIVE_INFINITY);
    expect(justBefore(run, "load.call_timed_out", 5_500_000)).not.toEqual([]);
  },
});
