/**
 * Virtual time for an interpreter that counts its work, most of which takes less than the 1 µs between two events.
 *
 * Long work occupies a scheduler, as with `spend`. Short work only moves a clock of the node ahead of its events, so it adds
 * no event and delays no signal. When that clock is far ahead, the running process occupies a scheduler until they agree.
 *
 * Invariants
 * - Readings of the clock never decrease on a node, whichever processes make them.
 * - A timer counts from that clock, so it never seems to fire early.
 */

import type { Node } from "./node.ts";

const LONG_WORK_US = 100;
/** Less than a millisecond, so that short work ends before a timer that was set along with it. */
const LEAD_MAX_US = 400;

/** How far the clock is ahead of the running process's `now`. */
export function leadUs(node: Node): number {
  return Math.max(0, node.computedUntilUs - node.nowUs - node.spentUs);
}

export function compute(node: Node, us: number): void {
  if (us >= LONG_WORK_US) node.spentUs += Math.ceil(leadUs(node) + us);
  else {
    node.computedUntilUs = Math.max(node.computedUntilUs, node.nowUs) + us;
    const aheadUs = leadUs(node);
    if (aheadUs >= LEAD_MAX_US) node.spentUs += Math.floor(aheadUs);
  }
}

/** As `leadUs`, for a reading of the clock. Other processes may see it before this one's turn has ended. */
export function readLeadUs(node: Node): number {
  node.computedUntilUs = Math.max(node.computedUntilUs, node.nowUs + node.spentUs);
  return leadUs(node);
}
