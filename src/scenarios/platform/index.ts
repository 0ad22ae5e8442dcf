/** What other folders use to make a scenario of the platform. */

import { manifest } from "./manifest.ts";

export const LANDING_PRESET = manifest.scenarios[0].preset;

export { platform, platformPreset } from "./scenarios/platform.ts";
