/** The process that takes a user's proposals. Apart from the actions, because the narration in the first load asks for it. */

import type { Node } from "../../../engine/kernel/index.ts";

export const TAKER = "variables";

export function takesProposals(node: Node): boolean {
  return node.up && !node.paused && node.names.has(TAKER);
}
