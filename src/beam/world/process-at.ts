/** A process by its registered name, as observers look it up: without a message, and only on a node that is up. */

import type { Node, Process } from "../kernel/index.ts";

export function processAt(node: Node, name: string): Process | undefined {
  const pid = node.up ? node.names.get(name) : undefined;
  return pid === undefined ? undefined : node.find(pid);
}
