/**
 * Queries over the store's table, with a stable order and a pagination cursor. Pure over a row reader, so processes and observers
 * share it.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StoredEvent, StoreEvent } from "./event.ts";

/** All conditions must hold; absent ones do not matter. */
export interface EventQuery {
  readonly type?: string;
  readonly source?: string;
  readonly correlation?: string;
  /** From this virtual time on. */
  readonly fromUs?: number;
  /** Before this virtual time. */
  readonly beforeUs?: number;
  /** Default: `ascending` (oldest first). */
  readonly order?: "ascending" | "descending";
  /** The cursor of an earlier page: only what comes after it in this order. */
  readonly cursor?: number;
  /** Maximum number of events. Default: 100. */
  readonly limit?: number;
}

/** In the order of the store's sequence. `cursor` goes on after the last event looked at. */
export interface EventPage {
  readonly events: readonly StoredEvent[];
  readonly cursor: number;
  /** The store has more events after the cursor, although they may not match the query. */
  readonly hasMore: boolean;
}

export const OLDEST_ROW = "oldest";
export const NEWEST_ROW = "newest";

const PAGE = 100;

/** One page of the answer. */
export function queryRows(read: (key: string | number) => Term, query: EventQuery): EventPage {
  const { order = "ascending", limit = PAGE } = query;
  const oldest = (read(OLDEST_ROW) as number | undefined) ?? 1;
  const newest = (read(NEWEST_ROW) as number | undefined) ?? 0;
  const step = order === "ascending" ? 1 : -1;
  const first = order === "ascending" ? oldest : newest;
  const last = order === "ascending" ? newest : oldest;
  const resumed = query.cursor === undefined ? first : query.cursor + step;
  const events: StoredEvent[] = [];
  let at = order === "ascending" ? Math.max(first, resumed) : Math.min(first, resumed);
  for (; (last - at) * step >= 0 && events.length < limit; at += step) {
    const event = read(at) as StoredEvent;
    if (fits(event, query)) events.push(event);
  }
  return { events, cursor: at - step, hasMore: (last - at) * step >= 0 };
}

function fits(event: StoreEvent, { type, source, correlation, fromUs, beforeUs }: EventQuery): boolean {
  return (
    (type === undefined || event.type === type) &&
    (source === undefined || event.source === source) &&
    (correlation === undefined || event.correlation === correlation) &&
    (fromUs === undefined || event.atUs >= fromUs) &&
    (beforeUs === undefined || event.atUs < beforeUs)
  );
}
