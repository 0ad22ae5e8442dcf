/** The newest trace records of each node, which a capture of a run brings along and the Events page shows. */

import type { Node, TraceRecord, TraceTail } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";

/** Of all nodes together, and the least of each. */
const TAIL_RECORDS = 1_024;
const TAIL_RECORDS_MIN = 8;

/** The newest records that the sequence diagram and the raw trace show. In the raw trace, each node has an equal share. */
export const SEQUENCE_EVENTS_MAX = 10_000;
export const RAW_TRACE_RECORDS_MAX = 4_000;

/** Records for each node. */
export function tailLengthOf({ nodes }: World): number {
  return Math.max(TAIL_RECORDS_MIN, Math.floor(TAIL_RECORDS / nodes.length));
}

export function traceTailsOf(world: World): readonly TraceTail[] {
  return world.nodes.map((node) => node.trace.tail(tailLengthOf(world)));
}

/** For each node, how many of its newest records the sequence diagram or the raw trace reads. */
export function listShownLengths({ nodes }: World): readonly number[] {
  const shown = nodes.map(() => 0);
  for (const { node } of readNewestEvents(nodes, SEQUENCE_EVENTS_MAX)) shown[node] = (shown[node] ?? 0) + 1;
  const share = Math.ceil(RAW_TRACE_RECORDS_MAX / nodes.length);
  // The diagram reads one record more, to see that the trace has not run out.
  return shown.map((count) => Math.max(share, count + 1));
}

/**
 * The newest events of all nodes, in an order that extends happened-before.
 * Oldest first: by time, then node, then number. The list begins where the first trace runs out, because two events
 * would look concurrent if one between them were missing.
 */
export function readNewestEvents(nodes: readonly Node[], countMax: number): readonly TraceRecord[] {
  const heads = nodes.map(({ trace }) => trace.read(trace.seq));
  const found: TraceRecord[] = [];
  while (found.length < countMax) {
    const newest = heads.reduce((a, b) => (b && b.timeUs >= (a?.timeUs ?? 0) ? b : a), undefined);
    if (newest === undefined) break;
    found.push(newest);
    heads[newest.node] = nodes[newest.node]?.trace.read(newest.seq - 1);
    if (heads[newest.node] === undefined && newest.seq > 1) break;
  }
  return found.reverse();
}
