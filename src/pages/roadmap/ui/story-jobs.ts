/** The jobs that measure everything on the page for one seed, and how their results form a story. */

import type { FaultStep, Story, StoryJob } from "../../../features/roadmap/index.ts";
import { SCORECARD } from "./wording.ts";

const STEPS: readonly FaultStep[] = ["registry", "supervision", "calls", "failover"];

export function listStoryJobs(seed: number): readonly StoryJob[] {
  return [...STEPS.map((step) => ({ seed, step })), ...SCORECARD.map((metric) => ({ seed, metric }))];
}

export function assembleStory(seed: number, resultOf: (job: StoryJob) => unknown): Story {
  return {
    seed,
    steps: Object.fromEntries(STEPS.map((step) => [step, resultOf({ seed, step })])),
    metrics: Object.fromEntries(SCORECARD.map((metric) => [metric, resultOf({ seed, metric })])),
  } as Story;
}
