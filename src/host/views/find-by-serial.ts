/** Finds a process by its serial number, quickly even among a million. */

import type { Node, Process } from "../../engine/kernel/index.ts";
import { createNodeReading } from "./slow-reading.ts";

interface SerialIndex {
  /** The highest serial that the index covers. */
  readonly upTo: number;
  /** Slots by serial, for the processes whose slot is not `serial - 1`. */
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

/** The live process with this serial. On a large node, one that was just spawned may not be found yet. */
export function findBySerial(node: Node, serial: number): Process | undefined {
  const atHome = node.slots[serial - 1];
  if (atHome?.pid.serial === serial) return atHome;
  const slot = serialIndex(node).moved.get(serial);
  const found = slot === undefined ? undefined : node.slots[slot];
  return found?.pid.serial === serial ? found : undefined;
}
