/** The debt of blocking calls: the hot calls, Comms and the data service. */

import type { LiveView } from "../../../host/live-view.ts";
import { readCalls } from "../../../platform/cluster/index.ts";
import { renderDebt } from "./debt-view.ts";

export function createCallsView(): LiveView<"bottlenecks"> {
  return { name: "bottlenecks", render: renderDebt(({ world }) => readCalls(world.nodes)) };
}
