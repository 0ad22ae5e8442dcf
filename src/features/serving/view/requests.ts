/** The clients' requests as the overview draws and counts them. */

import type { PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { readObservations } from "../../../engine/kernel/index.ts";
import type { World } from "../../../engine/world/world.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import { readServerState } from "../../../platform/cluster/index.ts";
import { type GatewayCounts, MISHAPS, WINDOW_US } from "../model/gateway-counts.ts";
import { GATEWAY } from "../model/names.ts";
import { readTraffic } from "../readings.ts";

export function createRequestsExtension(): ViewExtension<"overview"> {
  return ({ world }) => ({ requests: readRequests(world) });
}

function readRequests({ nodes, nowUs }: World): PictureRequests {
  const answered = nodes.map((node) => {
    if (!node.up || node.paused) return null;
    const gateway = readServerState<GatewayCounts>(node, GATEWAY);
    if (gateway === undefined) return 0;
    const isHung = node.localUs(0) - gateway.windowStartUs > 2 * WINDOW_US;
    return isHung ? null : gateway.lastWindow.filter(({ isFailed }) => !isFailed).length;
  });
  const second = Math.floor(nowUs / WINDOW_US);
  const mishaps = Array.from({ length: MISHAPS.keysKept }, (_, ago) =>
    readObservations<string>(nodes, MISHAPS, second - ago),
  ).flat();
  const retried = mishaps.filter((one) => one === "retried").length;
  const balanced = readTraffic(nodes);
  return {
    answered,
    retried,
    failed: balanced?.failed ?? mishaps.length - retried,
    isWholeRun: balanced !== undefined,
  };
}
