/** Chooses the values to try next. */

export { type Exploring, type SearchPosition, candidateAt } from "./candidates.ts";
export { type Probe } from "./line-search.ts";
export { type Dimension, type Landscape, furtherPoint, nextPoint, rescuePoints } from "./next-point.ts";
export { choicesOf, isNumeric, placeOf, valuesAt } from "./space.ts";
export { positionOf, stepFrom, valueNear } from "./steps.ts";
export { suggest } from "./suggest.ts";
