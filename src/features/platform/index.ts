/** What other features use to make a scenario of the platform. */

export { extendPlatform } from "./scenarios/extend-platform.ts";
export { SCENARIOS } from "./scenarios/index.ts";
export { platform, platformPreset } from "./scenarios/platform.ts";
