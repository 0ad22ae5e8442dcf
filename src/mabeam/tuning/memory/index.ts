/** What a live study remembers: failures, good values, cures, and how slowly its changes show. */

export { afterDevelopment, isNewlySevere } from "./conditions.ts";
export { mayMissPass, newsOf, settledReadings, settleUsOf, type Watch } from "./developments.ts";
export {
  areSameValues,
  awaitsRecovery,
  changedValues,
  EVIDENCE_US,
  earlierVisit,
  failuresNow,
  hasNeededCure,
  isAllowed,
  isAtOrBeyond,
  isFree,
  isOlderOutage,
  isRuledOut,
  isSameLoad,
  mayOverloadTarget,
  pendingReturn,
  recalledCure,
  returnTarget,
  slosAtRisk,
  weakNodeFor,
} from "./failures.ts";
export {
  afterChange,
  afterTrial,
  followsRise,
  newMemory,
  withRise,
  withSettling,
} from "./remember.ts";
