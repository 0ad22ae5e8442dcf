/** Reads the gateways into the rows that the page shows. */

import type { LiveView } from "../../../../host/live-view.ts";
import { ALGORITHMS, BURST_US, type Gateway, readGateway, WINDOW_US } from "../model/gateway.ts";

export interface GatewayRow extends Pick<Gateway, "limit" | "burstSize" | "allowed" | "refused" | "peak"> {
  readonly node: string;
  readonly algorithm: string;
  /** When the requests of the newest burst were allowed. */
  readonly allowedUs: readonly number[];
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly "rate-limits": {
      readonly rows: readonly GatewayRow[];
      /** The start of the window in the middle of the newest burst, and how long a burst lasts. */
      readonly boundaryUs: number;
      readonly burstUs: number;
    };
  }
}

export function createRateLimitsView(): LiveView<"rate-limits"> {
  return {
    name: "rate-limits",
    render: ({ world }) => {
      const gateways = world.nodes.map(readGateway);
      const newestUs = Math.max(0, ...gateways.map((gateway) => gateway?.recentUs.at(-1) ?? 0));
      const boundaryUs = Math.round(newestUs / WINDOW_US) * WINDOW_US;
      const rows = world.nodes.flatMap((node) => {
        const gateway = gateways[node.index];
        const algorithm = ALGORITHMS[node.index]?.title;
        if (gateway === undefined || algorithm === undefined) return [];
        const { limit, burstSize, allowed, refused, peak } = gateway;
        const allowedUs = gateway.recentUs.filter((atUs) => Math.abs(atUs - boundaryUs) <= BURST_US / 2);
        return [{ node: node.name, algorithm, limit, burstSize, allowed, refused, peak, allowedUs }];
      });
      return { rows, boundaryUs, burstUs: BURST_US };
    },
  };
}
