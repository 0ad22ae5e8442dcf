/** The newest trace records of each node, which a capture of a run brings along. */

import type { TraceTail } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";

/** Of all nodes together, and the least of each. */
const TAIL_RECORDS = 1_024;
const TAIL_RECORDS_MIN = 8;

/** Records for each node. */
export function tailLengthOf({ nodes }: World): number {
  return Math.max(TAIL_RECORDS_MIN, Math.floor(TAIL_RECORDS / nodes.length));
}

export function traceTailsOf(world: World): readonly TraceTail[] {
  return world.nodes.map((node) => node.trace.tail(tailLengthOf(world)));
}
