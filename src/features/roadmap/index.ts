/** What other modules may use of the roadmap: its criteria, and the jobs that measure them. */

export { CRITERIA } from "./criteria/all.ts";
export type { Configuration, Criterion, Readings } from "./criteria/criterion.ts";
export { evaluate, jobKey, planJobs, type Results, type Verdict } from "./measure/evaluate.ts";
export { formatTarget, formatValue } from "./measure/format.ts";
export type { Job } from "./measure/job.ts";
export { orderOf } from "./measure/order.ts";
export { type RoadmapRequest, readRequest } from "./measure/request.ts";
