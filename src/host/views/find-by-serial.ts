/** A process by its serial number, among a million of them too. */

import type { Node, Process } from "../../engine/kernel/index.ts";
import { createNodeReading } from "./slow-reading.ts";

interface SerialIndex {
  /** Births up to here are known. */
  readonly upTo: number;
  /** Slots of the processes that do not live in the slot of their serial. */
  readonly moved: ReadonlyMap<number, number>;
}

const serialIndex = createNodeReading<SerialIndex>((node) => {
  const moved = new Map<number, number>();
  for (const process of node.slots) {
    if (process === undefined) continue;
    const { serial, slot } = process.pid;
    if (serial !== slot + 1) moved.set(serial, slot);
  }
  return { upTo: node.serial, moved };
});

/** The live process of this serial; of a large node one born a moment ago may not be found yet. */
export function findBySerial(node: Node, serial: number): Process | undefined {
  const atHome = node.slots[serial - 1];
  if (atHome?.pid.serial === serial) return atHome;
  const slot = serialIndex(node).moved.get(serial);
  const found = slot === undefined ? undefined : node.slots[slot];
  return found?.pid.serial === serial ? found : undefined;
}
