/** The built-in scenario that `definePlatform` builds on. */

export { platformPreset } from "#scenarios/platform/index.ts";
