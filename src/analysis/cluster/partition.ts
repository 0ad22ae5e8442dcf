/** The action that cuts a group of nodes off from all others. */

import { nodeName } from "#beam/base/index.ts";
import type { Action } from "#beam/world/faults/action.ts";

export function partitionOf(nodes: readonly number[]): Action {
  const group = nodes.toSorted((a, b) => a - b).map(nodeName);
  return { kind: "partition", target: group[0] ?? "network", group };
}
