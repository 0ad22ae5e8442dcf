/** What other features may use of the platform: its scenario, stages and flags. */

export { platform } from "./scenarios/platform.ts";
export type { Flag } from "./stages/flag.ts";
export { LAST_STAGE } from "./stages/flag.ts";
export { FLAGS, flagsAtStage } from "./stages/flags.ts";
export type { StageReading } from "./stages/read-stage.ts";
export { readStage } from "./stages/read-stage.ts";
