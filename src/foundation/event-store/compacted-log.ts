/**
 * The events from which state is rebuilt, kept beyond the store's retention and beyond a crash of its node.
 *
 * As in Kafka's log compaction, such an event has a key, and only a node's newest event of each key is kept. Each store
 * sends its own to all its peers, and fetches everything that a peer has when it starts and when they connect.
 *
 * Invariant: a row has one writer and is replaced only by a newer event, so the order of deliveries does not matter.
 */

import { nodeName } from "#beam/base/index.ts";
import { type Context, isTagged, type Node, type Term } from "#beam/kernel/index.ts";
import { defineHook } from "../hooks/index.ts";
import type { StoredEvent, StoreEvent } from "./event.ts";
import { EVENT_STORE, type EventStoreState } from "./event-store.ts";

interface Compaction {
  /** Undefined for an event that only the retention keeps. */
  keyOf(event: StoreEvent): string | undefined;
  /** The connected nodes that run a store. */
  peersOf(ctx: Context): readonly number[];
}

/** Without a value, a store has no compacted log. */
export const COMPACTION = defineHook<Compaction>("event_compaction");

/** With the node that stored it first, and how often that node had started by then. */
export type CompactedEvent = StoredEvent & { readonly node: string; readonly nodeIncarnation: number };

type Row = readonly [key: string, event: CompactedEvent];

const TABLE = "compacted_events";
const REPLICATE = "replicate";
const REPLICAS = "replicas";
const FETCH = "fetch_replicas";

/** A node's agents apply a version together, and one message carries all their events. */
const BATCH_US = 1_000;

function hasCompactedLog(where: Pick<Context, "code">): boolean {
  return COMPACTION.valuesIn(where).length > 0;
}

export function createCompactedLog(ctx: Context): void {
  if (hasCompactedLog(ctx)) ctx.tableNew(TABLE, { access: "public" });
}

export function startReplication(ctx: Context): void {
  if (!hasCompactedLog(ctx)) return;
  ctx.monitorNodes(true);
  fetchFrom(ctx, peersOf(ctx));
}

/** For an event that the store has just taken. */
export function compact(ctx: Context, state: EventStoreState, event: StoredEvent): EventStoreState {
  const key = COMPACTION.valuesIn(ctx)[0]?.keyOf(event);
  if (key === undefined) return state;
  const { nodeName: node, nodeIncarnation } = ctx;
  const row = `${node}/${key}`;
  ctx.tablePut(TABLE, row, { ...event, node, nodeIncarnation });
  const { unsent = [] } = state;
  if (unsent.length === 0) ctx.sendAfter(BATCH_US, ctx.self, REPLICATE);
  return { ...state, unsent: [...unsent, row] };
}

/** Takes the store's casts and other messages, and ignores those that are not about replication. */
export function onReplicationMessage(ctx: Context, state: EventStoreState, message: Term): EventStoreState {
  if (!hasCompactedLog(ctx)) return state;
  if (message === REPLICATE) {
    const rows = state.unsent?.map((key) => [key, ctx.tableGet(TABLE, key)]) ?? [];
    castTo(ctx, peersOf(ctx), [REPLICAS, rows]);
    return { ...state, unsent: [] };
  }
  if (isTagged(message, REPLICAS)) merge(ctx, message[1] as readonly Row[]);
  else if (isTagged(message, "nodeup"))
    fetchFrom(
      ctx,
      peersOf(ctx).filter((peer) => nodeName(peer) === message[1]),
    );
  else if (isTagged(message, FETCH) && ctx.tableSize(TABLE) > 0)
    castTo(ctx, [Number(message[1])], [REPLICAS, ctx.tableEntries(TABLE)]);
  return state;
}

function fetchFrom(ctx: Context, peers: readonly number[]): void {
  castTo(ctx, peers, [FETCH, ctx.node]);
}

function merge(ctx: Context, rows: readonly Row[]): void {
  for (const [key, event] of rows) {
    const known = ctx.tableGet(TABLE, key) as CompactedEvent | undefined;
    if (known === undefined || event.atUs > known.atUs) ctx.tablePut(TABLE, key, event);
  }
}

function peersOf(ctx: Context): readonly number[] {
  return COMPACTION.valuesIn(ctx)[0]?.peersOf(ctx) ?? [];
}

function castTo(ctx: Context, nodes: readonly number[], request: Term): void {
  for (const node of nodes) ctx.cast({ name: EVENT_STORE, node }, request);
}

/** In no particular order. */
export function compactedEvents(ctx: Context): readonly CompactedEvent[] {
  return ctx.tableExists(TABLE) ? ctx.tableEntries(TABLE).map(([, event]) => event as CompactedEvent) : [];
}

/** As `compactedEvents`, for observers. */
export function readCompactedEvents(node: Node): readonly CompactedEvent[] {
  return [...(node.tables.get(TABLE)?.rows.values() ?? [])] as CompactedEvent[];
}
