/** Verdicts on trials and probations, as pure functions of their evidence. */

export { judgeAftermath } from "./aftermath.ts";
export {
  ACCURACY,
  INDEPENDENT_AGENTS_MAX,
  judgeByAgents,
  outliersAmong,
  ownEstimate,
  withReport,
} from "./agent-reports.ts";
export { compareEffects, isOutage, judgeClusterTrial, NO_EFFECT } from "./cluster-trial.ts";
export {
  attributableRounds,
  type Case,
  type Judgement,
  type LastingEffect,
  lastingEffect,
  mainGoalOf,
  pooledOf,
  shownRounds,
  UNDECIDED,
} from "./evidence.ts";
export { harmedSlo, sinceRecovery } from "./guards.ts";
export { judgeHoldback } from "./holdback.ts";
export { judgeProbation } from "./probation.ts";
export { isCure, judgeWide } from "./rescue.ts";
export { GAIN_MIN, judgeTrial } from "./trial.ts";
