/** The tuning loop as a part of the replicated state machine. */

export { beginEpoch, observe, restartSearch } from "./apply-studies.ts";
export { LEASE_US, blocksSearch, isVoid, leaseSize } from "./apply-trials.ts";
export { ROUND_US, addTrial, adopt, endTrial, holdBack, putTrial, revise, reviseStudy, runningTrial } from "./draft.ts";
export { changesOf } from "./follow-variables.ts";
export { withTuningLoop } from "./machine.ts";
