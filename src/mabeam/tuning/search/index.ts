/** Chooses the values to try next. */

export { candidateAt, type Exploring, type SearchPosition } from "./candidates.ts";
export { bestProbe, type ClusterProbe, nextClusterPoint } from "./cluster-search.ts";
export type { Probe } from "./line-search.ts";
export { bracketOf, lineBetween } from "./line-search.ts";
export { type Dimension, furtherPoint, type Landscape, nextPoint, rescuePoints } from "./next-point.ts";
export { choicesOf, isNumeric, placeOf, valuesAt } from "./space.ts";
export { positionOf, stepFrom, valueNear } from "./steps.ts";
export { tradeOffSteps } from "./trade-off.ts";
