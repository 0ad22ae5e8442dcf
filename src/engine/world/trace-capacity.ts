/** The size of each node's trace buffer, which shrinks with the number of nodes to bound memory. */

/** Records a node's trace keeps in a world that people look at: minutes of the learning cluster. */
const TRACE_CAPACITY = 1 << 14;
/** With more than eight nodes each keeps less: records that no cache holds cost a message between nodes a seventh more. */
const TRACE_CAPACITY_MIDDLE = 1 << 13;
const SOME_NODES = 8;
/** Where nobody looks. */
const TRACE_CAPACITY_LEAN = 1 << 8;
/** In a world of very many nodes each keeps less: half a gigabyte of records is nobody's instrument. */
const TRACE_CAPACITY_LARGE = 1 << 10;
const MANY_NODES = 64;

export function traceCapacityOf(nodes: number, isLean: boolean): number {
  if (isLean) return TRACE_CAPACITY_LEAN;
  if (nodes > MANY_NODES) return TRACE_CAPACITY_LARGE;
  return nodes > SOME_NODES ? TRACE_CAPACITY_MIDDLE : TRACE_CAPACITY;
}
