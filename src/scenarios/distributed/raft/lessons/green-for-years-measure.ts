/** Measures lesson 16: seed searches under the test's own conditions, with few faults and with many, and the shrunk failure. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import { whyChain } from "../../../../analysis/narration/why.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure } from "../../../../engine/base/index.ts";
import { EVENT_KIND } from "../../../../engine/kernel/index.ts";
import type { LessonMeasure, OpenRun, SearchSeeds } from "../../../../teaching/lessons/model/lesson.ts";
import { A_FEW_FAULTS, CALM, CUT_US, MANY_FAULTS } from "./green-for-years-setup.ts";
import { serverOf } from "./two-halves-measure.ts";

const scenario = "green-for-years";
/** Seeds searched without random faults in one measurement. Over all of the lesson's seeds, that makes sixty. */
const CALM_SEEDS = 3;

function measureGreenForYears(
  _open: OpenRun,
  searchSeeds: SearchSeeds,
  needed?: readonly string[],
): Measured {
  const few = searchSeeds({ ...A_FEW_FAULTS, scenario });
  // The course asks only for this, and the rest takes most of the time.
  if (needed?.every((figure) => figure === "tried")) return { tried: few.seeds };
  const calm = searchSeeds({ ...CALM, scenario, count: CALM_SEEDS });
  const many = searchSeeds({ ...MANY_FAULTS, scenario });
  const found = ensure(few.found, "one of a hundred seeds with a few faults breaks the invariant");
  const story = found.shrink();
  return {
    calm: calm.found === null ? "never" : "soon",
    tried: few.seeds,
    rough: many.seeds,
    inputs: found.inputs,
    needed: story.world.givenInputs().length,
    messages: messagesBehind(story),
  };
}

/** The number of messages between nodes in the causal chain from the violation back to the timer that started it. */
function messagesBehind({ world, checks }: Run): number {
  const broken = ensure(checks.firstViolation?.event, "the run rests where its invariant broke");
  const { records } = whyChain(world.nodes, broken);
  const timer = records.findIndex(({ kind }) => kind === EVENT_KIND.timer_fired);
  return records.slice(0, timer).filter(({ kind }) => kind === EVENT_KIND.net_sent).length;
}

export const greenForYearsMeasure: LessonMeasure = {
  id: "green-for-years",
  measure: measureGreenForYears,
  counterExamples: {
    "more-runs-find-more": (run) =>
      !run.stopped &&
      ["n2", "n3", "n4", "n5"].every(
        (name) => serverOf(run, name)?.lastIndex === serverOf(run, "n2")?.lastIndex,
      ),
    "a-needle-in-a-haystack": (run) => run.stopped && run.world.nowUs < CUT_US + 50_000,
    "much-must-go-wrong": (run) => run.stopped,
  },
};
