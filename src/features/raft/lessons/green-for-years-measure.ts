/** What L16 measures: a hunt in the weather of the test, one with a few faults, one with many, and how little is needed. */

import type { LessonSeedSearch, Measured, OpenRun, SearchSeeds } from "../../../analysis/lessons/lesson.ts";
import { whyChain } from "../../../analysis/narration/why.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { ensure } from "../../../engine/base/index.ts";
import { EVENT_KIND } from "../../../engine/kernel/index.ts";

const scenario = "green-for-years";
/** Without random faults; with all seeds of the lesson together it is sixty. */
const CALM_SEEDS = 3;

export const PLANTED = "raft_small_quorum";
const hunt = { defect: PLANTED, checker: "raft_commit_durable" } as const;
export const CALM: LessonSeedSearch = { ...hunt, strikes: "none", count: 100 };
export const A_FEW_FAULTS: LessonSeedSearch = { ...hunt, strikes: "few", count: 100 };
export const MANY_FAULTS: LessonSeedSearch = { ...hunt, strikes: "many", count: 100 };

export function measureGreenForYears(_open: OpenRun, searchSeeds: SearchSeeds): Measured {
  const calm = searchSeeds({ ...CALM, scenario, count: CALM_SEEDS });
  const few = searchSeeds({ ...A_FEW_FAULTS, scenario });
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

/** Messages between nodes on the why-chain, from where the run broke back to the timer that set it off. */
function messagesBehind({ world, checks }: Run): number {
  const broken = ensure(checks.firstViolation?.event, "the run rests where its invariant broke");
  const { records } = whyChain(world.nodes, broken);
  const timer = records.findIndex(({ kind }) => kind === EVENT_KIND.timer_fired);
  return records.slice(0, timer).filter(({ kind }) => kind === EVENT_KIND.net_sent).length;
}
