/** Whether a world is free of faults, for checkers that judge only a healthy cluster. */

import type { Node } from "../../kernel/index.ts";
import type { WorldView } from "./checker.ts";

/** Whether the node is up at full speed, its links are intact, and none of its processes is suspended or hung. */
export function isFaultFree(node: Node, { nodes, network }: WorldView): boolean {
  if (!node.up || node.paused || node.slowness !== 1 || node.connected.size < nodes.length - 1) return false;
  const links = nodes.flatMap((other) =>
    other === node ? [] : (network?.peek(node.index, other.index) ?? []),
  );
  return (
    links.every(({ cut, clog, impairment }) => !cut && clog === undefined && impairment === undefined) &&
    node.slots.every((process) => process === undefined || (process.suspensions === 0 && !process.isHung))
  );
}
