/** Reads the gateways into the rows that the page shows. */

import type { LiveView } from "#worker/live-view.ts";
import { type Burst, lastBurstOn } from "../model/bursts.ts";
import { ALGORITHMS, BURST_US, type Gateway, readGateway, WINDOW_US } from "../model/gateway.ts";

export interface GatewayRow
  extends Pick<Gateway, "policy" | "limit" | "burstSize" | "allowed" | "refused" | "peak"> {
  readonly node: string;
  readonly algorithm: string;
  /** The last complete one. */
  readonly burst: Burst;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly "rate-limits": {
      readonly rows: readonly GatewayRow[];
      readonly windowUs: number;
      readonly burstUs: number;
    };
  }
}

export function createRateLimitsView(): LiveView<"rate-limits"> {
  return {
    name: "rate-limits",
    render: ({ world }) => ({
      rows: (world.scenario.id === "rate-limiting" ? world.nodes : []).flatMap((node) => {
        const gateway = readGateway(node);
        const algorithm = ALGORITHMS[node.index]?.title;
        if (gateway === undefined || algorithm === undefined) return [];
        const { policy, limit, burstSize, allowed, refused, peak } = gateway;
        const burst = lastBurstOn(world, node.index);
        return [{ node: node.name, algorithm, policy, limit, burstSize, allowed, refused, peak, burst }];
      }),
      windowUs: WINDOW_US,
      burstUs: BURST_US,
    }),
  };
}
