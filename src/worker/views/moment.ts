/** Caches for readings whose cost grows with the number of processes. They hold only while the run stands still. */

import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";

/** A node with fewer slots is read every time. */
const SLOTS_SMALL = 4_000;

/** A key that changes whenever the run has moved. */
export function momentOf({ world }: Run): string {
  return `${world.events} ${world.nowUs} ${world.inputs.length}`;
}

/** Wraps a reading of one node, so that a large node is read again only after it has handled an event. */
export function createNodeReading<T>(read: (node: Node) => T): (node: Node) => T {
  const taken = new WeakMap<Node, { readonly value: T; readonly stamp: string }>();
  return (node) => {
    if (node.slots.length < SLOTS_SMALL) return read(node);
    const stamp = `${node.trace.seq} ${node.incarnation}`;
    const last = taken.get(node);
    if (last?.stamp === stamp) return last.value;
    const value = read(node);
    taken.set(node, { value, stamp });
    return value;
  };
}
