/** Raft scripts: drives the pure core one command at a time. */

export type { ScriptAnswer } from "./answer-line.ts";
export { ScriptRun } from "./answer-line.ts";
export type { ObservedServer } from "./observation.ts";
