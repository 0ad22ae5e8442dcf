/** The tuning loop as a part of the replicated state machine. */

export { withTuningLoop } from "./machine.ts";
