/**
 * Signal accounting: sent + duplicated = delivered + lost + in flight. A signal that waits behind its node's output
 * barrier does not count as sent yet.
 */

import type { World } from "./world.ts";

export interface Traffic {
  readonly sent: number;
  readonly duplicated: number;
  readonly delivered: number;
  /** Lost on a link, or because the receiver crashed while they were in flight. */
  readonly lost: number;
  /** Travelling, or held in a clogged or cut link. */
  readonly underWay: number;
}

export function readTraffic({ nodes, network }: Pick<World, "nodes" | "network">): Traffic {
  const { sent, lost } = network.totals();
  const traffic = {
    sent,
    duplicated: network.duplicatedCount(),
    delivered: 0,
    lost,
    underWay: network.heldCount(),
  };
  for (const node of nodes) {
    traffic.delivered += node.delivered;
    traffic.lost += node.lostInCrash;
    traffic.underWay += node.inbound.size;
  }
  return traffic;
}
