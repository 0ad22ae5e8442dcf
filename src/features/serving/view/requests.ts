/** The clients' requests as the overview draws and counts them. */

import type { PictureClients, PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { type Node, readObservations } from "../../../engine/kernel/index.ts";
import { sumBy } from "../../../engine/numeric/index.ts";
import type { World } from "../../../engine/world/world.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import { outsideNode, readOwnService, readServerState } from "../../../platform/cluster/index.ts";
import type { ServingParameters } from "../feature.ts";
import { type Client, RECENT_FAILURES } from "../model/client.ts";
import { type GatewayCounts, MISHAPS, WINDOW_US } from "../model/gateway-counts.ts";
import { CLIENT, GATEWAY } from "../model/names.ts";
import { clientNode, loadOn } from "../read-clients.ts";
import { readRegistry, readTraffic } from "../readings.ts";
import { readRequestFigures } from "../request-figures.ts";

export function createRequestsExtension(): ViewExtension<"overview"> {
  return ({ world }) => (readOwnService(world.nodes) ? {} : { requests: readRequests(world) });
}

function readRequests(world: World): PictureRequests {
  const { nodes, nowUs, network } = world;
  const outside = nodes[0] && outsideNode(nodes[0]);
  const source = nodes[outside ?? -1];
  const answered = nodes.map((node) => {
    if (!node.up || node.paused) return null;
    if (outside !== undefined && outside !== node.index && network.isBlocked(outside, node.index))
      return null;
    const gateway = readServerState<GatewayCounts>(node, GATEWAY);
    if (gateway === undefined || source?.up === false || source?.paused) return 0;
    const isHung = node.localUs(0) - gateway.windowStartUs > 2 * WINDOW_US;
    return isHung ? null : gateway.lastWindow.filter(({ isFailed }) => !isFailed).length;
  });
  const second = Math.floor(nowUs / WINDOW_US);
  const mishaps = Array.from({ length: MISHAPS.keysKept }, (_, ago) =>
    readObservations<string>(nodes, MISHAPS, second - ago),
  ).flat();
  const retried = mishaps.filter((one) => one === "retried").length;
  const clients = clientNode(nodes);
  if (clients !== undefined) {
    const ownSecond = Math.floor(clients.localUs(nowUs - clients.nowUs) / WINDOW_US);
    const counts = Array.from({ length: RECENT_FAILURES.keysKept }, (_, ago) =>
      readObservations<number>([clients], RECENT_FAILURES, ownSecond - ago),
    );
    const failed = sumBy(counts.flat(), (count) => count);
    return { answered, retried, failed, countedBy: "clients", clients: clientsOn(clients, world) };
  }
  const balanced = readTraffic(nodes);
  return balanced === undefined
    ? { answered, retried, failed: mishaps.length - retried, countedBy: "gateways" }
    : { answered, retried, failed: balanced.failed, countedBy: "balancer" };
}

/** In standard deviations of a Poisson count. */
const BEYOND_CHANCE = 4;

function clientsOn(node: Node, world: World): PictureClients {
  const { nodes, parameters } = world;
  const { requestsPerSecond, latencyObjectiveMs } = parameters as ServingParameters;
  const last = readRequestFigures(world);
  const client = readServerState<Client>(node, CLIENT);
  const load = loadOn(node, Number(requestsPerSecond));
  const { perSecond } = load;
  const isInFirstSecond = client?.atWindow.sent === 0 && client.counts.sent > 0;
  // The count lags a new rate by up to two seconds, in which the queues already show it.
  const isOutdated =
    isInFirstSecond ||
    (last.sent > 0 && Math.abs(last.sent - perSecond) > BEYOND_CHANCE * Math.sqrt(perSecond));
  return {
    sentPerSecond: isOutdated ? Math.round(perSecond) : last.sent,
    load,
    p95Ms: last.p95Ms,
    objectiveMs: Number(latencyObjectiveMs),
    succeeded: last.succeeded,
    failed: last.failed,
    servedScore: readRegistry(nodes)?.stable?.score ?? null,
    queues: last.queues,
  };
}
