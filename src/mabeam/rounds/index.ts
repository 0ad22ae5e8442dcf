/** A fault-tolerant coordinator for work that agents do in synchronous rounds. */

export { coordinatorChild, coordinatorModule } from "./coordinator.ts";
export { openStepsIn, roundMachine } from "./machine.ts";
export type { Agreed, Answer, AnswerRule, Request, RoundProtocol, RoundSettings } from "./protocol.ts";
export { ANSWER_RULES, COUNTS_LATE_ANSWERS, heldAnswer, requestIn, sendIfAnswer } from "./protocol.ts";
export { coordinatorChecker, coordinatorOn, readRounds } from "./read-rounds.ts";
