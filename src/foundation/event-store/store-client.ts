/** Storing events and asking for them, from processes of the store's node; and reading them as an observer. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Context, Node } from "#beam/kernel/index.ts";
import { type ChildSpec, cast, namedServer } from "#beam/otp/index.ts";
import type { StoreEvent } from "./event.ts";
import { EVENT_STORE, type EventStoreConfig } from "./event-store.ts";
import { type EventPage, type EventQuery, queryRows } from "./query.ts";

/** Hands events to the store and goes on at once; without a store they are lost (see `offerEvent`). */
export function storeEvents(ctx: Context, events: readonly StoreEvent[]): void {
  cast(ctx, EVENT_STORE, ["store", events]);
}

/** One page of events, read without a message. */
export function queryEvents(ctx: Context, query: EventQuery = {}): Result<EventPage, "unavailable"> {
  if (!ctx.tableExists(EVENT_STORE)) return err("unavailable");
  return ok(queryRows((key) => ctx.tableGet(EVENT_STORE, key), query));
}

/** As `queryEvents`, for observers; an empty page when the node has no store. */
export function readEvents(node: Node, query: EventQuery = {}): EventPage {
  const rows = node.tables.get(EVENT_STORE)?.rows;
  return queryRows((key) => rows?.get(key), query);
}

/** The event store of a node, to be put under its root supervisor. */
export function eventStoreChild(config: EventStoreConfig = {}): ChildSpec {
  return namedServer(EVENT_STORE, config);
}
