/** The jobs that measure everything on the page for one seed, and how their results form a story. */

import type { FaultStep, MetricId, Story, StoryJob } from "../../../features/roadmap/index.ts";

const STEPS: readonly FaultStep[] = ["registry", "supervision", "calls", "failover"];
const METRICS: readonly MetricId[] = [
  "unsupervised_spawns",
  "backend_delegation",
  "call_reduction",
  "supervision_coverage",
  "zero_process_leaks",
  "agents_lost",
  "supervision_overhead",
];

export function listStoryJobs(seed: number): readonly StoryJob[] {
  return [...STEPS.map((step) => ({ seed, step })), ...METRICS.map((metric) => ({ seed, metric }))];
}

export function assembleStory(seed: number, resultOf: (job: StoryJob) => unknown): Story {
  return {
    seed,
    steps: Object.fromEntries(STEPS.map((step) => [step, resultOf({ seed, step })])),
    metrics: Object.fromEntries(METRICS.map((metric) => [metric, resultOf({ seed, metric })])),
  } as Story;
}
