// Each named moment shows what its story says.

import { expect } from "vitest";
import { justBefore, testMoments } from "../../../dev/testkit/sim/test-moments.ts";
import { MOMENTS } from "./moments.ts";

testMoments(MOMENTS, {
  "one-failure-too-many"(run) {
    expect(justBefore(run, "otp.restart_intensity_reached", 1_000)).toEqual([1]);
  },
  "nobody-noticed"(run) {
    const alive = run.samples.at(-1)?.charts["alive"];
    expect(alive?.["merely spawned"]).toBeLessThan(3);
    expect(alive?.["supervised"]).toBe(19);
  },
});
