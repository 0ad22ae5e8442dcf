/** Live variables: how their trials run and are judged, and what the agents try next. */

export { setClockBack } from "./clock.ts";
export { DRAIN_US } from "./cluster-plan.ts";
export { stepTrial, watchConditions } from "./coordinate.ts";
export { followVotes } from "./follow-votes.ts";
export { applyInterestOrder, applyLimits } from "./limits.ts";
export { planLive } from "./plan.ts";
export {
  abandon,
  applyAssessment,
  memoryOf,
  openSearch,
  reviseMemory,
  updateMemory,
} from "./study-memory.ts";
export { orderStudies } from "./study-order.ts";
export { applyLaunch, applyRound } from "./trial-rounds.ts";
export { applyRuined, applyUndo, isGuardOn, planUndo } from "./undo.ts";
