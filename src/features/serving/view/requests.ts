/** The clients' requests as the overview draws and counts them. */

import type { PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { readObservations } from "../../../engine/kernel/index.ts";
import { sumBy } from "../../../engine/numeric/index.ts";
import type { World } from "../../../engine/world/world.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import { outsideNode, readServerState } from "../../../platform/cluster/index.ts";
import { RECENT_FAILURES } from "../model/client.ts";
import { type GatewayCounts, MISHAPS, WINDOW_US } from "../model/gateway-counts.ts";
import { GATEWAY } from "../model/names.ts";
import { clientNode } from "../read-clients.ts";
import { readTraffic } from "../readings.ts";

export function createRequestsExtension(): ViewExtension<"overview"> {
  return ({ world }) => ({ requests: readRequests(world) });
}

function readRequests({ nodes, nowUs, network }: World): PictureRequests {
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
    return { answered, retried, failed: sumBy(counts.flat(), (count) => count), countedBy: "clients" };
  }
  const balanced = readTraffic(nodes);
  return balanced === undefined
    ? { answered, retried, failed: mishaps.length - retried, countedBy: "gateways" }
    : { answered, retried, failed: balanced.failed, countedBy: "balancer" };
}
