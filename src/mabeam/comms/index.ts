/** Comms: request, notify, broadcast and publish/subscribe between agents and services. */

export type { AsyncResult, CommsClient } from "./async-client.ts";
export { requestAsync, runAsync, takeResult } from "./async-client.ts";
export { commsAnswersAll, subscribersAreAlive } from "./checkers.ts";
export { COMMS_EVENTS } from "./events.ts";
export type { HubState } from "./hub.ts";
export {
  broadcast,
  notify,
  publicationOf,
  publishTo,
  subscribeTo,
} from "./messaging.ts";
export {
  COMMS,
  COMMS_HELPER,
  type Submission,
} from "./protocol.ts";
export { COMMS_MODULES, commsChild, REQUEST_DURATION } from "./supervisor.ts";
