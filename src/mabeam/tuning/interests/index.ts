/** The agents' interests: who speaks for which, how a trial moves each, and the votes that follow. */

export { effectsOf, isClearEffect, maySpill } from "./measure-effects.ts";
export { hasMoved, isJudgedFor, outcomeOf, positionsOf, trendsOf } from "./positions.ts";
export { interpolatedLoss } from "./prior-losses.ts";
export { effectText, levelText, metricText, REASONS_WITHOUT_TRIAL, stanceText } from "./stance-text.ts";
export {
  causeOf,
  crossesLimit,
  isOpposing,
  isResolved,
  LIMIT_MARGIN,
  mayVeto,
  NOTHING_UNNOTICED,
  type Position,
  stakesOf,
  unnoticedAfter,
} from "./stances.ts";
export { excessOverLimit, findInterest, interestOf, interestStateOf, limitOf, studySeenBy } from "./team.ts";
