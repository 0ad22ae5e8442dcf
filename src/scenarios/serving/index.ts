/** What other folders use to make a scenario that serves a model. */

export { FEATURE as SERVING } from "./feature.ts";
