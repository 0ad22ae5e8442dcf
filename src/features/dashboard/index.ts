/** What other features use to make a scenario of the platform. */

export { platform, platformPreset } from "./scenarios/platform.ts";
