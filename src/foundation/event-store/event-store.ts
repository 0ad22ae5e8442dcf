/**
 * The gen_server "event_store": a node's most recent events, in order.
 *
 * It keeps the newest `hotLimit` events and evicts the oldest, so it never refuses a write for lack of space. Storing is a cast.
 *
 * Invariants
 * - Sequences have no gaps; the rows are exactly those from the oldest to the newest.
 * - An event whose id the store still has is rejected, never overwritten.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, started } from "#beam/otp/index.ts";
import { reportError } from "../errors/index.ts";
import { record } from "../telemetry/index.ts";
import { problemWithEvent, type StoreEvent } from "./event.ts";
import { NEWEST_ROW, OLDEST_ROW } from "./query.ts";

/** Module, local name and table of the store. */
export const EVENT_STORE = "event_store";

/** How many events a store keeps unless told otherwise. */
export const HOT_LIMIT = 2_000;

/** `hotLimit` is a whole number from 1. */
export type EventStoreConfig = { readonly hotLimit?: number };

export type EventStoreState = {
  readonly hotLimit: number;
  readonly oldest: number;
  readonly newest: number;
  readonly rejected: number;
  /** Rows of the compacted log that the peers have yet to get. */
  readonly unsent?: readonly string[];
};

export const eventStoreModule = defineServer<EventStoreState>(EVENT_STORE, {
  init(ctx: Context, { hotLimit = HOT_LIMIT }: EventStoreConfig) {
    ctx.tableNew(EVENT_STORE);
    return started({ hotLimit, oldest: 1, newest: 0, rejected: 0 });
  },

  handleCast: (ctx: Context, request: Term, state): NoreplyResult<EventStoreState> =>
    noreply(storeEach(ctx, state, request)),
});

/** Events are checked one by one, so a bad one does not take the others with it. */
export function storeEach(ctx: Context, state: EventStoreState, request: Term): EventStoreState {
  const [verb, events] = request as readonly Term[];
  if (verb !== "store") return state;
  return (events as readonly StoreEvent[]).reduce((next, event) => append(ctx, next, event), state);
}

function append(ctx: Context, state: EventStoreState, event: StoreEvent): EventStoreState {
  const reason =
    problemWithEvent(event) ?? (ctx.tableHas(EVENT_STORE, idRow(event.id)) ? "duplicate_id" : undefined);
  if (reason !== undefined) {
    if (reason !== "duplicate_id")
      reportError(ctx, "format_error", `The event store refuses an event: ${reason}`, { event: idOf(event) });
    record(ctx, "event_store.rejected", { reason, id: idOf(event) });
    return { ...state, rejected: state.rejected + 1 };
  }
  const newest = state.newest + 1;
  ctx.tablePut(EVENT_STORE, newest, { ...event, sequence: newest });
  ctx.tablePut(EVENT_STORE, idRow(event.id), newest);
  ctx.tablePut(EVENT_STORE, NEWEST_ROW, newest);
  record(ctx, "event_store.stored", { events: 1, newest });
  return evict(ctx, { ...state, newest });
}

export function evict(ctx: Context, state: EventStoreState): EventStoreState {
  const oldest = Math.max(state.oldest, state.newest - state.hotLimit + 1);
  for (let sequence = state.oldest; sequence < oldest; sequence++) {
    const { id } = ctx.tableGet(EVENT_STORE, sequence) as StoreEvent;
    ctx.tableDelete(EVENT_STORE, idRow(id));
    ctx.tableDelete(EVENT_STORE, sequence);
  }
  ctx.tablePut(EVENT_STORE, OLDEST_ROW, oldest);
  const events = oldest - state.oldest;
  if (events > 0) record(ctx, "event_store.evicted", { events, oldest });
  return { ...state, oldest };
}

function idRow(id: string): string {
  return `id/${id}`;
}

function idOf(event: Term): Term {
  const isRecord = typeof event === "object" && event !== null && !Array.isArray(event);
  return isRecord ? (event as { readonly id?: Term }).id : undefined;
}
