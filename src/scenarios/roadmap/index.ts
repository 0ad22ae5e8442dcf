/** What the Roadmap page uses: the criteria, their evaluation, and the recordings of its steps. */

export { CRITERIA } from "./criteria/all.ts";
export { CRITERION_BUGS } from "./criteria/bugs.ts";
export type { Configuration, Criterion, CriterionKind, Phase, Readings } from "./criteria/criterion.ts";
export { evaluate, jobKey, planJobs, type Results } from "./measure/evaluate.ts";
export { formatResult, formatTarget, formatValue } from "./measure/format.ts";
export type { Job } from "./measure/job.ts";
export { orderOf } from "./measure/order.ts";
export { describeRun, type ShownRun } from "./measure/shown-run.ts";
export { type Tally, tally } from "./measure/tally.ts";
export { STAGE_TITLES } from "./phases.ts";
export type {
  CallsFacts,
  FailoverFacts,
  FaultStep,
  Metric,
  MetricId,
  RegistryFacts,
  Side,
  Story,
  StoryJob,
  SupervisionFacts,
} from "./story/story.ts";
