/** The event store: a node's recent events in order, and the client-side buffer. */

export {
  COMPACTION,
  type CompactedEvent,
  compactedEvents,
  readCompactedEvents,
} from "./compacted-log.ts";
export type { StoredEvent, StoreEvent } from "./event.ts";
export { createEvent, DATA_WEIGHT_MAX, problemWithEvent } from "./event.ts";
export type { EventBuffer, OverflowPolicy } from "./event-buffer.ts";
export { createEventBuffer, holdEvent, isStoreAvailable, offerEvent, syncEvents } from "./event-buffer.ts";
export { EVENT_STORE, eventStoreModule, HOT_LIMIT } from "./event-store.ts";
export { EVENT_STORE_EVENTS } from "./events.ts";
export type { EventQuery } from "./query.ts";
export { eventStoreChild, queryEvents, readEvents, storeEvents } from "./store-client.ts";
export {
  createEventTable,
  EVENT_RETENTION,
  eventStoreService,
  STORED_EVENT_METRICS,
  storeIsContiguous,
} from "./store-service.ts";
