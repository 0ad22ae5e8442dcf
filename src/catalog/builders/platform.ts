/** The built-in scenario that `definePlatform` builds on. */

export { platformPreset } from "../../features/dashboard/index.ts";
