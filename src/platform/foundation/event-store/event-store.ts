/**
 * The gen_server "event_store": a node's most recent events, in order.
 *
 * It keeps the newest `hotLimit` events and evicts the oldest, so it never refuses a write for lack of space. Storing is a cast
 * unless the caller wants a reply.
 *
 * Invariants
 * - Sequences have no gaps; the rows are exactly those from the oldest to the newest.
 * - An event whose id the store still has is rejected, never overwritten.
 * - A batch is stored as a whole or not at all.
 */

import { err, ok, type Result } from "../../../engine/base/index.ts";
import type { Context, Term } from "../../../engine/kernel/index.ts";
import {
  type CallResult,
  defineServer,
  type NoreplyResult,
  noreply,
  reply,
  started,
} from "../../../engine/otp/index.ts";
import { reportError } from "../errors/index.ts";
import { recorder } from "../telemetry/index.ts";
import { type EventProblem, problemWithEvent, type StoreEvent } from "./event.ts";
import { EVENT_STORE_EVENTS } from "./events.ts";
import { NEWEST_ROW, OLDEST_ROW } from "./query.ts";

/** Module, local name and table of the store. */
export const EVENT_STORE = "event_store";

/** How many events a store keeps unless told otherwise. */
export const HOT_LIMIT = 2_000;

/** `hotLimit` is a whole number from 1. */
export type EventStoreConfig = { readonly hotLimit?: number };

/** Why events were refused, with the id of the first one that was. */
export type AppendError = readonly [EventProblem | "duplicate_id" | "batch_too_large", id: Term];

export type EventStoreState = {
  readonly hotLimit: number;
  readonly oldest: number;
  readonly newest: number;
  readonly rejected: number;
};

const record = recorder(EVENT_STORE_EVENTS);

export const eventStoreModule = defineServer<EventStoreState>(EVENT_STORE, {
  init(ctx: Context, { hotLimit = HOT_LIMIT }: EventStoreConfig) {
    ctx.tableNew(EVENT_STORE);
    return started({ hotLimit, oldest: 1, newest: 0, rejected: 0 });
  },

  handleCall(ctx: Context, request: Term, _from, state): CallResult<EventStoreState> {
    const [verb, events] = request as readonly Term[];
    if (verb !== "append") return reply(["error", "unknown_request"], state);
    const [next, answer] = append(ctx, state, events as readonly StoreEvent[]);
    return reply(answer, next);
  },

  handleCast: (ctx: Context, request: Term, state): NoreplyResult<EventStoreState> =>
    noreply(storeEach(ctx, state, request)),
});

/** Events that come by cast are checked one by one, so a bad one does not take the others with it. */
export function storeEach(ctx: Context, state: EventStoreState, request: Term): EventStoreState {
  const [verb, events] = request as readonly Term[];
  if (verb !== "store") return state;
  return (events as readonly StoreEvent[]).reduce((next, event) => append(ctx, next, [event])[0], state);
}

/** All of them, or none and the reason; answers with the sequence of the last one. */
function append(
  ctx: Context,
  state: EventStoreState,
  events: readonly StoreEvent[],
): readonly [EventStoreState, Result<number, AppendError>] {
  const problem = problemWithBatch(ctx, state, events);
  if (problem !== undefined) {
    if (problem[0] !== "duplicate_id")
      reportError(ctx, "format_error", `The event store refuses an event: ${problem[0]}`, {
        event: problem[1],
      });
    record(ctx, "event_store.rejected", { reason: problem[0], id: problem[1] });
    return [{ ...state, rejected: state.rejected + 1 }, err(problem)];
  }
  let { newest } = state;
  for (const event of events) {
    newest++;
    ctx.tablePut(EVENT_STORE, newest, { ...event, sequence: newest });
    ctx.tablePut(EVENT_STORE, idRow(event.id), newest);
  }
  ctx.tablePut(EVENT_STORE, NEWEST_ROW, newest);
  if (events.length > 0) record(ctx, "event_store.stored", { events: events.length, newest });
  return [evict(ctx, { ...state, newest }), ok(newest)];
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

function problemWithBatch(
  ctx: Context,
  state: EventStoreState,
  events: readonly StoreEvent[],
): AppendError | undefined {
  if (events.length > state.hotLimit) return ["batch_too_large", events[0]?.id];
  const ids = new Set<string>();
  for (const event of events) {
    const problem = problemWithEvent(event);
    if (problem !== undefined) return [problem, idOf(event)];
    if (ids.has(event.id) || ctx.tableHas(EVENT_STORE, idRow(event.id))) return ["duplicate_id", event.id];
    ids.add(event.id);
  }
  return undefined;
}

function idRow(id: string): string {
  return `id/${id}`;
}

function idOf(event: Term): Term {
  const isRecord = typeof event === "object" && event !== null && !Array.isArray(event);
  return isRecord ? (event as { readonly id?: Term }).id : undefined;
}
