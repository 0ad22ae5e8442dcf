/** Entry point of `pbft`: Practical Byzantine Fault Tolerance as pure functions, without a transport. */

export { type Fault, stepWithFault } from "./byzantine.ts";
export { isReply, tallyReply } from "./client.ts";
export {
  createGroup,
  type Group,
  membersOf,
  primaryOf,
  quorumSize,
  toleratedFaults,
} from "./group.ts";
export { type ClientRequest, createRequest, digestOf, type Message, type Reply } from "./messages.ts";
export { BEHAVIOURS, type Behaviour, PBFT_BUGS } from "./names.ts";
export { step } from "./replica.ts";
export {
  createReplica,
  type Execution,
  type Input,
  lowWatermark,
  type Outgoing,
  type Replica,
  type Service,
  type Slot,
  type Step,
  slotAt,
  type Timer,
} from "./state.ts";
