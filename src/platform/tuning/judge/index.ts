/** Verdicts on trials and probations, as pure functions of their evidence. */

export {
  INDEPENDENT_AGENTS_MAX,
  judgeByAgents,
  outliersAmong,
  ownEstimate,
  withReport,
} from "./agent-reports.ts";
