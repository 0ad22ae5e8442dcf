/** What the consensus server of each node believes, and whether that node runs at all. */

import type { World } from "#beam/world/world.ts";
import { CONSENSUS, type RaftView, readRaft } from "#foundation/consensus/index.ts";

export interface NodeBelief extends RaftView {
  /** The node's number, from 1. */
  readonly node: number;
  /** Neither crashed nor paused. */
  readonly up: boolean;
}

export function readConsensus(world: World): readonly NodeBelief[] {
  return world.nodes.flatMap((node) => {
    const pid = node.names.get(CONSENSUS);
    const process = pid === undefined ? undefined : node.find(pid);
    const view = process === undefined ? undefined : readRaft(process);
    return view === undefined ? [] : [{ ...view, node: node.index + 1, up: node.up && !node.paused }];
  });
}
