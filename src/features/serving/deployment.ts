/** What serving gives a feature that deploys the platform: clients outside the cluster, a readiness check, and draining. */

import type { Blocking, Context } from "../../engine/kernel/index.ts";
import { namedServer, tryCall } from "../../engine/otp/index.ts";
import { OUTSIDE_CLIENTS, outsideNode, PRE_STOP, READINESS_CHECKS } from "../../platform/cluster/index.ts";
import type { HookValue } from "../../platform/foundation/hooks/index.ts";
import { BALANCER, CLIENT, GATEWAY } from "./model/names.ts";
import { localRegistry } from "./model/registry-server.ts";
import { NO_TRAFFIC } from "./model/traffic.ts";
import { readTraffic } from "./readings.ts";

/** The gateway is the last of a node's servers to start. */
function hasLoadedModel(ctx: Context): boolean {
  return ctx.whereis(GATEWAY) !== undefined && localRegistry(ctx)?.stable != null;
}

/** The node stops all the same if the load balancer cannot be reached. */
function* drain(ctx: Context, timeoutUs: number): Blocking<void> {
  yield* tryCall(ctx, { name: BALANCER, node: outsideNode(ctx) ?? ctx.node }, ctx.node, timeoutUs);
}

export function deploymentHooks(): readonly HookValue[] {
  return [
    OUTSIDE_CLIENTS.add({
      children: [BALANCER, CLIENT].map((name) => namedServer(name)),
      balancer: BALANCER,
      readFailed(nodes) {
        const { failed, failures } = readTraffic(nodes) ?? NO_TRAFFIC;
        return failed - failures.badRequest;
      },
    }),
    READINESS_CHECKS.add(hasLoadedModel),
    PRE_STOP.add(drain),
  ];
}
