/** A fault-tolerant coordinator for work that agents do in synchronous rounds. */

export { coordinatorChild, coordinatorModule } from "./coordinator.ts";
export { roundMachine } from "./machine.ts";
export type { Agreed, Answer, Request, RoundProtocol } from "./protocol.ts";
export { COUNTS_LATE_ANSWERS, heldAnswer, requestIn, sendIfAnswer } from "./protocol.ts";
export { coordinatorChecker, readRounds } from "./read-rounds.ts";
