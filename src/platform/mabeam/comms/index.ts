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
  request,
  subscribeTo,
  unsubscribeFrom,
} from "./messaging.ts";
export type { Outcome } from "./protocol.ts";
export {
  COMMS,
  COMMS_HELPER,
  CONCURRENT_REQUESTS,
  SUPERVISED_ASYNC_REQUESTS,
} from "./protocol.ts";
export { COMMS_MODULES, commsChild, REQUEST_DURATION } from "./supervisor.ts";
