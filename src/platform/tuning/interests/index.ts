/** The agents' interests: who speaks for which, how a trial moves each, and the votes that follow. */

export { effectsOf, isClearEffect } from "./measure-effects.ts";
export { isJudgedFor, outcomeOf, positionsOf, trialsThatMoved } from "./positions.ts";
export { effectText, levelText, stanceText } from "./stance-text.ts";
export { causeOf, isResolved, LIMIT_MARGIN, NOTHING_UNNOTICED, stakesOf, unnoticedAfter } from "./stances.ts";
export { excessOverLimit, findInterest, interestOf, interestStateOf, limitOf, studySeenBy } from "./team.ts";
