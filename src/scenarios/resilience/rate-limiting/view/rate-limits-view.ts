/** Reads the gateways into the rows that the page shows. */

import type { LiveView } from "../../../../host/live-view.ts";
import { ALGORITHMS, type Gateway, readGateway } from "../model/gateway.ts";

export interface GatewayRow extends Pick<Gateway, "limit" | "burstSize" | "allowed" | "refused" | "peak"> {
  readonly node: string;
  readonly algorithm: string;
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly "rate-limits": { readonly rows: readonly GatewayRow[] };
  }
}

export function createRateLimitsView(): LiveView<"rate-limits"> {
  return {
    name: "rate-limits",
    render: ({ world }) => ({
      rows: world.nodes.flatMap((node) => {
        const gateway = readGateway(node);
        const algorithm = ALGORITHMS[node.index]?.title;
        if (gateway === undefined || algorithm === undefined) return [];
        const { limit, burstSize, allowed, refused, peak } = gateway;
        return [{ node: node.name, algorithm, limit, burstSize, allowed, refused, peak }];
      }),
    }),
  };
}
