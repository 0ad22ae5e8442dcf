/**
 * A bounded buffer for events while the store is down, kept in the producer's own state.
 *
 * While the store is up, events are cast straight through, so the producer never blocks. When it returns, buffered events go
 * first, in order. Delivery is at most once: events in flight to a store that dies are lost.
 */

import type { Context } from "#beam/kernel/index.ts";
import { reportError } from "../errors/index.ts";
import { countOnNode, isUnresponsive } from "../service/index.ts";
import { record } from "../telemetry/index.ts";
import type { StoreEvent } from "./event.ts";
import { EVENT_STORE } from "./event-store.ts";
import { storeEvents } from "./store-client.ts";

/** Which event is dropped when the buffer is full: the oldest or the incoming one. */
export type OverflowPolicy = "drop_oldest" | "drop_newest";

export type EventBuffer = {
  readonly capacity: number;
  readonly policy: OverflowPolicy;
  /** Oldest first. */
  readonly waiting: readonly StoreEvent[];
  /** Number of events dropped so far. */
  readonly dropped: number;
};

/** Events sent to an unresponsive store would pile up in its mailbox without a bound. */
export function isStoreAvailable(ctx: Context): boolean {
  const pid = ctx.whereis(EVENT_STORE);
  return pid !== undefined && !isUnresponsive(ctx, EVENT_STORE, pid);
}

/** An empty buffer. `capacity` must be at least 1. */
export function createEventBuffer(capacity: number, policy: OverflowPolicy = "drop_oldest"): EventBuffer {
  return { capacity, policy, waiting: [], dropped: 0 };
}

/** Sends an event to the store after any buffered ones, or buffers it if the store is unavailable. Returns the new buffer. */
export function offerEvent(ctx: Context, buffer: EventBuffer, event: StoreEvent): EventBuffer {
  if (!isStoreAvailable(ctx)) return holdEvent(ctx, buffer, event);
  countOnNode(ctx, "events.emitted");
  storeEvents(ctx, [...buffer.waiting, event]);
  return buffer.waiting.length === 0 ? buffer : { ...buffer, waiting: [] };
}

/** Keeps an event in the buffer, for its owner to store later. */
export function holdEvent(ctx: Context, buffer: EventBuffer, event: StoreEvent): EventBuffer {
  countOnNode(ctx, "events.emitted");
  if (buffer.waiting.length < buffer.capacity) return { ...buffer, waiting: [...buffer.waiting, event] };
  countOnNode(ctx, "events.dropped");
  const dropped = buffer.dropped + 1;
  reportError(ctx, "resource_exhausted", `The event buffer of ${event.source} is full`, {
    capacity: buffer.capacity,
    dropped,
  });
  record(ctx, "event_store.buffer_overflowed", { dropped, source: event.source, policy: buffer.policy });
  if (buffer.policy === "drop_newest") return { ...buffer, dropped };
  return { ...buffer, dropped, waiting: [...buffer.waiting.slice(1), event] };
}

/** Flushes the buffer if the store is available. A producer without new events should call it periodically. */
export function syncEvents(ctx: Context, buffer: EventBuffer): EventBuffer {
  if (buffer.waiting.length === 0 || !isStoreAvailable(ctx)) return buffer;
  storeEvents(ctx, buffer.waiting);
  return { ...buffer, waiting: [] };
}
