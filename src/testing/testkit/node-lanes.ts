/** The digest of a node's state, for tests that compare two runs. */

import { createLanes, type Lanes } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/node.ts";
import { mixNode } from "#beam/kernel/state-digest.ts";

/** Digest of one node alone, for finding which node diverged first. */
export function nodeLanes(node: Node): Lanes {
  const lanes = createLanes(node.index);
  mixNode(lanes, node);
  return lanes;
}
