/** Where the children are placed, for observers. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { Placement } from "./placement.ts";
import { readSupervision } from "./supervision-client.ts";
import { DISTRIBUTED_SUPERVISOR } from "./supervision-state.ts";

/** By child id, as the newest placement that any node knows has it. */
export function readPlacedNodes(nodes: readonly Node[]): ReadonlyMap<string, number | null> {
  const newest = new Map<string, Placement>();
  for (const node of nodes) {
    const pid = node.up ? node.names.get(DISTRIBUTED_SUPERVISOR) : undefined;
    const process = pid && node.find(pid);
    for (const child of (process && readSupervision(process))?.children ?? [])
      if (child.epoch > (newest.get(child.id)?.epoch ?? -1)) newest.set(child.id, child);
  }
  return new Map(Array.from(newest, ([id, { node }]) => [id, node]));
}
