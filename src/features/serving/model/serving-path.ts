/** The processes that answer requests on a node, with their settings and metrics. */

import type { Module } from "../../../engine/kernel/index.ts";
import { type ChildSpec, namedServer } from "../../../engine/otp/index.ts";
import type { ClusterExtension } from "../../../platform/cluster/index.ts";
import { REQUEST_EVENTS } from "./events.ts";
import { createGateway, GATEWAY_CHILD, type GatewayConfig } from "./gateway.ts";
import { METRICS } from "./metrics.ts";
import { MODEL_REGISTRY, REPLICAS } from "./names.ts";
import { createReplica } from "./replica.ts";
import { type GatewaySettings, settingsSchema } from "./settings.ts";

export interface ServingPath extends Pick<ClusterExtension, "catalogue" | "metrics" | "settings"> {
  readonly modules: readonly Module[];
  /** In the order of their start, with the model registry. The gateway is the last. */
  readonly servers: readonly ChildSpec[];
}

export function batchingPath(config: GatewayConfig, initial: GatewaySettings): ServingPath {
  const replicas = Object.values(REPLICAS);
  return {
    modules: [...replicas.map(createReplica), createGateway(config, initial)],
    servers: [...[MODEL_REGISTRY, ...replicas].map((name) => namedServer(name)), GATEWAY_CHILD],
    catalogue: REQUEST_EVENTS,
    metrics: Object.values(METRICS),
    settings: settingsSchema(initial),
  };
}
