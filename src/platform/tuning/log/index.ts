/** The tuning loop as a part of the replicated state machine. */

export { beginEpoch, observe, restartSearch } from "./apply-studies.ts";
export { blocksSearch, isVoid, LEASE_US, leaseSize } from "./apply-trials.ts";
export {
  addTrial,
  adopt,
  endTrial,
  holdBack,
  putTrial,
  ROUND_US,
  revise,
  reviseStudy,
  runningTrial,
} from "./draft.ts";
export { changesOf } from "./follow-variables.ts";
export { withTuningLoop } from "./machine.ts";
