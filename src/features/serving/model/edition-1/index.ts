/**
 * The serving path of edition 1: a process for each request, a queue in each replica, no padding, and no live settings or
 * objectives. The summary has the counts of the running gateways, or of the balancer where there is one, and no `sent` or `late`.
 */

import { namedServer } from "../../../../engine/otp/index.ts";
import { poolChild, poolModule } from "../../../../platform/foundation/pool/index.ts";
import type { GatewayConfig } from "../gateway.ts";
import { GATEWAY, MODEL_REGISTRY, REPLICAS } from "../names.ts";
import type { ServingPath } from "../serving-path.ts";
import type { GatewaySettings } from "../settings.ts";
import { createGateway } from "./gateway.ts";
import { createReplica } from "./replica.ts";
import { REPLICA_POOL, requestHandlerModule } from "./request-handler.ts";

const CONNECTIONS = { size: 64, overflowMax: 0 };

export function perRequestPath(
  config: GatewayConfig,
  { batchSize, batchWaitMs }: GatewaySettings,
): ServingPath {
  const replicas = Object.values(REPLICAS);
  const batching = { batchSizeMax: batchSize, batchWaitUs: 1_000 * batchWaitMs };
  return {
    modules: [
      poolModule,
      requestHandlerModule,
      ...replicas.map((name) => createReplica(name, batching)),
      createGateway(config),
    ],
    servers: [
      poolChild(REPLICA_POOL, CONNECTIONS),
      ...[MODEL_REGISTRY, ...replicas, GATEWAY].map((name) => namedServer(name)),
    ],
  };
}
