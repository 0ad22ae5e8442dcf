/** What other features use to make a scenario of the platform. */

export { SCENARIOS } from "./scenarios/index.ts";
export { platform, platformPreset } from "./scenarios/platform.ts";
