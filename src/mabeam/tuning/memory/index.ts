/** What a live study remembers: failures, earlier values, and how slowly its changes show. */

export { afterDevelopment, isNewlySevere } from "./conditions.ts";
export { mayMissPass, newsOf, settledReadings, settleUsOf, type Watch } from "./developments.ts";
export {
  areSameValues,
  changedValues,
  EVIDENCE_US,
  failuresNow,
  isAllowed,
  isAtOrBeyond,
  isFree,
  isOlderOutage,
  isRuledOut,
  isSameLoad,
} from "./failures.ts";
export { findLateHarm } from "./late-harm.ts";
export {
  afterChange,
  afterTrial,
  afterUndo,
  type ChangeKind,
  followsRise,
  listLooseValues,
  listUndoableValues,
  newMemory,
  RECENT_US,
  valuesBeforeRecent,
  withoutLevels,
  withRise,
  withSettling,
} from "./remember.ts";
