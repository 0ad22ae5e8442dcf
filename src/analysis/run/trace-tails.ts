/** The newest trace records of each node, which a capture of a run brings along. */

import type { TraceTail } from "../../engine/kernel/index.ts";
import type { World } from "../../engine/world/world.ts";

/** Of all nodes together, and the least of each. */
const TAIL_RECORDS = 1_024;
const TAIL_RECORDS_MIN = 8;

export function traceTailsOf({ nodes }: World): readonly TraceTail[] {
  const count = Math.max(TAIL_RECORDS_MIN, Math.floor(TAIL_RECORDS / nodes.length));
  return nodes.map((node) => node.trace.tail(count));
}
