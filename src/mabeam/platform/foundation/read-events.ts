/** The event stores of all nodes as one list, for the Events page and the summary. */

import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { type EventQuery, readEvents, type StoredEvent } from "#foundation/event-store/index.ts";
import { readNodeCounter } from "#foundation/service/index.ts";

export type NodeEvent = StoredEvent & { readonly node: string };

/** Over the nodes that are up, since each one started. */
export interface EventTotals {
  readonly emitted: number;
  /** Including those that retention has evicted since. */
  readonly stored: number;
  readonly retained: number;
  /** Lost because a buffer was full while the store was down. */
  readonly dropped: number;
}

/** Events of all nodes by time, oldest first unless `order` is `descending`; at most 100 unless `limit` says otherwise. */
export function readStoredEvents(
  nodes: readonly Node[],
  query: Omit<EventQuery, "cursor"> = {},
): readonly NodeEvent[] {
  const { limit = 100, order } = query;
  const sign = order === "descending" ? -1 : 1;
  return nodes
    .flatMap((node) =>
      readEvents(node, { ...query, limit }).events.map((event) => ({ ...event, node: node.name })),
    )
    .sort((a, b) => sign * (a.atUs - b.atUs))
    .slice(0, limit);
}

export function readEventTotals(nodes: readonly Node[]): EventTotals {
  const total = (count: (node: Node) => number): number => sumBy(nodes, count);
  const newest = (node: Node): number =>
    readEvents(node, { order: "descending", limit: 1 }).events[0]?.sequence ?? 0;
  const oldest = (node: Node): number => readEvents(node, { limit: 1 }).events[0]?.sequence ?? 1;
  return {
    emitted: total((node) => readNodeCounter(node, "events.emitted")),
    stored: total(newest),
    retained: total((node) => newest(node) - oldest(node) + 1),
    dropped: total((node) => readNodeCounter(node, "events.dropped")),
  };
}
