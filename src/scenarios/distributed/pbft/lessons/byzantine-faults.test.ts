// The lesson's own run, and not only a variation, ends with two correct replicas that disagree.

import { expect, test } from "vitest";
import { play } from "../../../../dev/testkit/sim/measure-lesson.ts";
import { summarize } from "../readings.ts";
import { byzantineFaultsLesson } from "./byzantine-faults.ts";

const { run } = byzantineFaultsLesson;

test("two colluders are tolerated, and the third breaks agreement at the run's end", () => {
  const before = play({ ...run, untilUs: run.inputs[0].atUs });
  expect([before.stopped, summarize(before.world.nodes).decisions > 0]).toEqual([false, true]);
  expect(play(run).checks.firstViolation).toMatchObject({
    checker: "pbft_agreement",
    atUs: run.untilUs,
  });
});
