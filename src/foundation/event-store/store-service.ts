/**
 * The event store as a service: its retention is a setting, every stored event feeds telemetry, and its table can be
 * owned by the supervisor so that the events survive a restart of the store.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, type ServerCallbacks, serverStateOf, started } from "#beam/otp/index.ts";
import { traceEnd } from "../call-trace/index.ts";
import { serviceChanges, serviceChecker } from "../checkers/index.ts";
import { asService } from "../service/index.ts";
import { feedEvent, type MetricDefinition } from "../telemetry/index.ts";
import { compact, createCompactedLog, onReplicationMessage, startReplication } from "./compacted-log.ts";
import type { StoredEvent } from "./event.ts";
import {
  EVENT_STORE,
  type EventStoreState,
  eventStoreModule,
  evict,
  HOT_LIMIT,
  storeEach,
} from "./event-store.ts";
import { NEWEST_ROW, OLDEST_ROW } from "./query.ts";

/** The setting that says how many events a store keeps. */
export const EVENT_RETENTION = "events.retention";

/** Seeded bug: a restarted store numbers its events from 1 again. */
const FORGETS_SEQUENCE = "event_store_forgets_sequence";

/** Seeded bug: an append takes 5 ms, over 300 times as long, once the store has taken so many events. */
const SLOWS_DOWN = { name: "event_store_slows_down", afterEvents: 500, costUs: 5_000 };

/** Feeds metrics only; it would be too frequent for the trace. */
const APPENDED = "event_store.appended";

export const STORED_EVENT_METRICS: readonly MetricDefinition[] = [
  {
    id: "event_store.by_type",
    title: "Events stored, by type",
    hint: "Events of agents and services that reached the store.",
    kind: "counter",
    unit: "",
    event: APPENDED,
    labels: ["type"],
  },
];

/** To be called in the `init` of the store's supervisor. */
export function createEventTable(ctx: Context): void {
  ctx.tableNew(EVENT_STORE, { access: "public" });
  createCompactedLog(ctx);
}

const server = defineServer<EventStoreState>(EVENT_STORE, {
  ...(eventStoreModule.callbacks as ServerCallbacks<EventStoreState>),
  init(ctx) {
    ctx.tableNew(EVENT_STORE);
    const row = (key: string): number | undefined =>
      ctx.hasDefect(FORGETS_SEQUENCE) ? undefined : (ctx.tableGet(EVENT_STORE, key) as number | undefined);
    const [oldest, newest] = [row(OLDEST_ROW) ?? 1, row(NEWEST_ROW) ?? 0];
    startReplication(ctx);
    // Until the settings arrive, nothing that was retained is evicted.
    return started({ hotLimit: Math.max(HOT_LIMIT, newest - oldest + 1), oldest, newest, rejected: 0 });
  },
  handleCast(ctx, request: Term, state) {
    if (ctx.hasDefect(SLOWS_DOWN.name) && state.newest > SLOWS_DOWN.afterEvents) ctx.spend(SLOWS_DOWN.costUs);
    let next = storeEach(ctx, onReplicationMessage(ctx, state, request), request);
    for (let sequence = Math.max(state.newest + 1, next.oldest); sequence <= next.newest; sequence++) {
      const event = ctx.tableGet(EVENT_STORE, sequence) as StoredEvent;
      feedEvent(ctx, APPENDED, { type: event.type });
      traceEnd(ctx, "cast_events", event.id);
      next = compact(ctx, next, event);
    }
    return noreply(next);
  },
  handleInfo: (ctx, message, state) => noreply(onReplicationMessage(ctx, state, message)),
});

export const eventStoreService = asService<EventStoreState>(server, {
  configChanged: (ctx, settings, state) =>
    evict(ctx, { ...state, hotLimit: Number(settings[EVENT_RETENTION] ?? state.hotLimit) }),
});

export const storeIsContiguous = serviceChecker<EventStoreState>(
  {
    id: "event_store_is_contiguous",
    title: "Event store integrity: sequence numbers have no gaps, and the retention limit holds.",
    source: "Append-only logs",
  },
  serviceChanges(EVENT_STORE, (process) => serverStateOf(process)?.state as EventStoreState | undefined),
  () => ({
    memory: [],
    inspect({ node, after }) {
      const rows = node.tables.get(EVENT_STORE)?.rows;
      if (after === undefined || rows === undefined) return undefined;
      const { oldest, newest, hotLimit } = after;
      const stored = rows.get(NEWEST_ROW) ?? 0;
      if (stored !== newest)
        return `the store of ${node.name} continues after ${newest}, but has events up to ${stored}`;
      const retained = newest - oldest + 1;
      return retained > hotLimit
        ? `the store of ${node.name} keeps ${retained} events of ${hotLimit}`
        : undefined;
    },
  }),
);
