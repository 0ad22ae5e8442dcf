/**
 * The cluster's capacity: the requests a second that it could answer without overloading a node. Each gateway measures its own
 * from the time of its last batch, and only those that the clients' requests reach are counted. The load balancer gives each
 * an equal share, so the slowest sets the limit, and a trial of larger batches on a few nodes does not raise it.
 */

import type { World } from "../../engine/world/world.ts";
import { readServerState } from "../../platform/cluster/index.ts";
import type { Balancer } from "./model/balancer.ts";
import type { Gateway } from "./model/gateway.ts";
import { MEASURES_HEADROOM } from "./model/headroom.ts";
import { BALANCER, GATEWAY } from "./model/names.ts";
import { clientNode } from "./read-clients.ts";

/** Null until a batch has been timed, and before edition 3, whose gateways time none. */
export function readCapacity({ nodes, network }: Pick<World, "nodes" | "network">): number | null {
  const clients = clientNode(nodes);
  if (clients === undefined || MEASURES_HEADROOM.valuesIn(clients).length === 0) return null;
  const balancer = readServerState<Balancer>(clients, BALANCER);
  if (balancer === undefined || balancer.nextId === 0) return null;
  // The load balancer takes a few health checks to drop an endpoint that is frozen or cut off.
  const reached = nodes
    .filter(({ index }) => balancer.nearest.includes(index) && !network.isBlocked(clients.index, index))
    .flatMap((node) => (node.paused ? [] : (readServerState<Gateway>(node, GATEWAY) ?? [])));
  if (reached.length === 0) return 0;
  const measured = reached.flatMap((gateway) => capacityOf(gateway) ?? []);
  return measured.length === 0 ? null : Math.round(reached.length * Math.min(...measured));
}

/** A node that holds fewer requests than a batch has rows can never fill one. */
function capacityOf({ meter, settings: { poolSize, batchSize } }: Gateway): number | null {
  return meter?.capacity == null ? null : meter.capacity * Math.min(1, poolSize / batchSize);
}
