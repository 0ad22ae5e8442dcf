/** Door of the Raft scripts: the pure core, driven command by command. */

export type { ScriptAnswer } from "./answer-line.ts";
export { ScriptRun } from "./answer-line.ts";
export type { ScriptResult } from "./commands.ts";
export type { Observation, ObservedProgress, ObservedServer } from "./observation.ts";
