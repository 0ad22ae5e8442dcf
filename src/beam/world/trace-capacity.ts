/** The size of each node's trace buffer, which shrinks with the number of nodes to bound memory. */

/** Trace records per node in an interactive run: enough for minutes of the learning cluster. */
const TRACE_CAPACITY = 1 << 14;
/** Smaller above eight nodes: traces that overflow the CPU cache make a message between nodes about a seventh slower. */
const TRACE_CAPACITY_MIDDLE = 1 << 13;
const SOME_NODES = 8;
/** For runs whose trace is not inspected. */
const TRACE_CAPACITY_LEAN = 1 << 8;
/** For very large clusters, whose traces would otherwise take half a gigabyte. */
const TRACE_CAPACITY_LARGE = 1 << 10;
const MANY_NODES = 64;

export function traceCapacityOf(nodes: number, isLean: boolean): number {
  if (isLean) return TRACE_CAPACITY_LEAN;
  if (nodes > MANY_NODES) return TRACE_CAPACITY_LARGE;
  return nodes > SOME_NODES ? TRACE_CAPACITY_MIDDLE : TRACE_CAPACITY;
}
