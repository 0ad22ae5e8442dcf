/** Verdicts on trials and probations, as pure functions of their evidence. */

export { judgeAftermath } from "./aftermath.ts";
export { INDEPENDENT_AGENTS_MAX, judgeByAgents, outliersAmong, ownEstimate, withReport } from "./agent-reports.ts";
export { type Case, type Judgement, type LastingEffect, UNDECIDED, attributableRounds, lastingEffect, mainGoalOf, pooledOf, shownRounds } from "./evidence.ts";
export { judgeHoldback } from "./holdback.ts";
export { judgeProbation } from "./probation.ts";
export { isCure, judgeReturn, judgeWide } from "./rescue.ts";
export { GAIN_MIN, judgeTrial } from "./trial.ts";
