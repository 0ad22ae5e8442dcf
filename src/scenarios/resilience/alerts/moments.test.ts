// Each named moment shows what its story says.

import { expect } from "vitest";
import { justBefore, testMoments } from "../../../dev/testkit/sim/test-moments.ts";
import { MOMENTS } from "./moments.ts";

testMoments(MOMENTS, {
  "mean-sleeps"(run) {
    const { slowest, mean } = run.samples.at(-1)?.charts ?? {};
    expect(slowest?.["p99"]).toBeGreaterThan(800);
    expect(mean?.["answer"]).toBeGreaterThan(35);
    expect(mean?.["answer"]).toBeLessThan(65);
    expect(justBefore(run, "alerts.raised", 40_000_000)).toHaveLength(2);
  },
});
