/** Finds a process by its serial number, quickly even among a million. */

import type { Node, Process } from "#beam/kernel/index.ts";
import { createNodeReading } from "./moment.ts";

/** Slots by serial, for the processes whose slot is not `serial - 1`. */
const movedSlots = createNodeReading((node) => {
  const moved = new Map<number, number>();
  for (const process of node.slots) {
    if (process === undefined) continue;
    const { serial, slot } = process.pid;
    if (serial !== slot + 1) moved.set(serial, slot);
  }
  return moved;
});

/** The live process with this serial. */
export function findBySerial(node: Node, serial: number): Process | undefined {
  const atHome = node.slots[serial - 1];
  if (atHome?.pid.serial === serial) return atHome;
  const slot = movedSlots(node).get(serial);
  const found = slot === undefined ? undefined : node.slots[slot];
  return found?.pid.serial === serial ? found : undefined;
}
