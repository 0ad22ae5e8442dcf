/** Adds the prediction card's data and the cluster picture's requests to the platform's overview. */

import type { PictureClients, PictureRequests } from "#analysis/cluster/picture-data.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import { readOwnService, readServerState } from "#mabeam/platform/index.ts";
import type { ViewExtension } from "#worker/live-view.ts";
import type { ServingParameters } from "../feature.ts";
import type { Client } from "../model/client.ts";
import { type GatewayCounts, WINDOW_US } from "../model/gateway-counts.ts";
import { CLIENT, GATEWAY } from "../model/names.ts";
import { clientNode, loadOn } from "../read-clients.ts";
import { readRegistry } from "../readings.ts";
import { readRequestFigures } from "../request-figures.ts";
import { createPredictionReading, type PredictionAssigns } from "./prediction.ts";

declare module "#worker/assigns/overview.ts" {
  interface OverviewAdditions {
    readonly prediction?: PredictionAssigns;
  }
}

export function createOverviewExtension(): ViewExtension<"overview"> {
  const read = createPredictionReading();
  const readRequests = createRequestsExtension();
  return (run, params, context) => ({ ...readRequests(run, params, context), prediction: read(run) });
}

// The clients' requests as the overview draws them.

export function createRequestsExtension(): ViewExtension<"overview"> {
  return ({ world }) => (readOwnService(world.nodes) ? {} : { requests: readRequests(world) });
}

function readRequests(world: World): PictureRequests {
  const { nodes, network } = world;
  const source = clientNode(nodes);
  const answered = nodes.map((node) => {
    if (!node.up || node.paused) return null;
    if (node !== source && network.isBlocked(source.index, node.index)) return null;
    const gateway = readServerState<GatewayCounts>(node, GATEWAY);
    if (gateway === undefined || !source.up || source.paused) return 0;
    const isHung = node.localUs(0) - gateway.windowStartUs > 2 * WINDOW_US;
    return isHung ? null : gateway.lastWindow.filter(({ isFailed }) => !isFailed).length;
  });
  return { answered, clients: clientsOn(source, world) };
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
