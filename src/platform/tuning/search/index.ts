/** Chooses the values to try next. */

export { candidateAt, type Exploring, type Position } from "./candidates.ts";
export { choicesOf, isNumeric, placeOf, suggest, valuesAt } from "./space.ts";
export { positionOf, stepFrom, valueNear } from "./steps.ts";
