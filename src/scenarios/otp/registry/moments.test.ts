// Each named moment shows what its story says.

import { expect } from "vitest";
import { justBefore, testMoments } from "../../../dev/testkit/sim/test-moments.ts";
import { MOMENTS } from "./moments.ts";

testMoments(MOMENTS, {
  "one-name-two-holders"(run) {
    expect(justBefore(run, "desk.taken", 5_500_000).length).toBeGreaterThan(0);
    expect(justBefore(run, "desk.handed_over", 5_500_000)).toEqual([]);
    run.advance(11_000_000, Number.POSITIVE_INFINITY);
    expect(justBefore(run, "desk.handed_over", 1_000_000)).not.toEqual([]);
  },
});
