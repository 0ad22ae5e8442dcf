/** The roadmap's criteria for the command line, which reaches features only through the catalog. */

export type { Criterion, Job, Readings, Results, Verdict } from "../features/roadmap/index.ts";
export {
  evaluate,
  formatTarget,
  formatValue,
  jobKey,
  orderOf,
  planJobs,
  readRequest,
} from "../features/roadmap/index.ts";
export { LAST_STAGE } from "../platform/cluster/index.ts";
