/** How serving is reached from outside the cluster: its clients and their objectives, a readiness check, and draining. */

import type { Blocking, Context, Module } from "../../engine/kernel/index.ts";
import { type ChildSpec, namedServer, tryCall } from "../../engine/otp/index.ts";
import {
  CLIENT_FIGURES,
  editionOf,
  featureSample,
  OUTCOME_SAMPLERS,
  OUTSIDE_CLIENTS,
  outsideNode,
  type PlatformSetup,
  PRE_STOP,
  READINESS_CHECKS,
  SERVICE_LEVEL_OBJECTIVES,
} from "../../platform/cluster/index.ts";
import type { HookValue } from "../../platform/foundation/hooks/index.ts";
import type { ServingParameters } from "./feature.ts";
import { hasInterests } from "./interests.ts";
import { balancerModule } from "./model/balancer.ts";
import { CLIENTS_COUNT, createClient } from "./model/client.ts";
import { legacyBalancerModule } from "./model/edition-1/balancer.ts";
import { createLegacyClient } from "./model/edition-1/client.ts";
import { PENALISES_FAILURES } from "./model/edition-2.ts";
import { MEASURES_HEADROOM } from "./model/headroom.ts";
import { METRICS } from "./model/metrics.ts";
import { BALANCER, CLIENT, GATEWAY } from "./model/names.ts";
import { LATE_AFTER_US } from "./model/node-outcomes.ts";
import { sampleServedAccuracy, servingObjectives } from "./model/objectives.ts";
import { localRegistry } from "./model/registry-server.ts";
import { failedValidOf, NO_TRAFFIC } from "./model/traffic.ts";
import { clientNode, loadOn, readClients } from "./read-clients.ts";
import { readTraffic } from "./readings.ts";
import { readRequestFigures } from "./request-figures.ts";

const TRADE_OFF = { variable: "inference_batch_size", ends: ["faster answers", "more capacity"] } as const;

/** The gateway is the last of a node's servers to start. */
function hasLoadedModel(ctx: Context): boolean {
  return ctx.whereis(GATEWAY) !== undefined && localRegistry(ctx)?.stable != null;
}

/** The node stops all the same if the load balancer cannot be reached. */
function* drain(ctx: Context, timeoutUs: number): Blocking<void> {
  yield* tryCall(ctx, { name: BALANCER, node: outsideNode(ctx) ?? ctx.node }, ctx.node, timeoutUs);
}

/** Their machines are no part of the experiment, and a handler that takes time would cost the simulator a second event. */
function withoutCost(name: string): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [name, null, { name, costUs: 0 }]] };
}

export function hasOutsideClients(parameters: ServingParameters): boolean {
  return editionOf(parameters).clients !== "per_node";
}

export function hasFailurePenalty(parameters: ServingParameters): boolean {
  const { batching, failedRequests } = editionOf(parameters);
  return batching === "per_node" && failedRequests === "penalty";
}

/** The client and the load balancer of the run's edition. */
export function callerModules({ parameters, task }: PlatformSetup<ServingParameters>): readonly Module[] {
  const config = {
    requestsPerSecond: Number(parameters.requestsPerSecond),
    validationRows: task.heldOut.rows,
    latencyObjectiveUs: 1_000 * Number(parameters.latencyObjectiveMs),
  };
  return hasOutsideClients(parameters)
    ? [balancerModule, createClient({ ...config, isVarying: parameters.trafficPattern === "varying" })]
    : [legacyBalancerModule, createLegacyClient(config, Number(parameters.nodes))];
}

export function deploymentHooks({ parameters }: PlatformSetup<ServingParameters>): readonly HookValue[] {
  const objectives = servingObjectives(Number(parameters.latencyObjectiveMs)).map(
    SERVICE_LEVEL_OBJECTIVES.add,
  );
  return [
    ...(hasOutsideClients(parameters)
      ? [CLIENTS_COUNT.add(true), OUTCOME_SAMPLERS.add(sampleServedAccuracy), ...objectives]
      : []),
    ...(editionOf(parameters).liveTuning === "guarded"
      ? [LATE_AFTER_US.add(1_000 * Number(parameters.latencyObjectiveMs))]
      : []),
    ...(hasInterests(parameters) ? [MEASURES_HEADROOM.add(true)] : []),
    ...(hasFailurePenalty(parameters) ? [PENALISES_FAILURES.add(true)] : []),
    CLIENT_FIGURES.add({
      metric: METRICS.responseMs.id,
      failures: METRICS.failed.id,
      ...(hasFailurePenalty(parameters) && { penalised: METRICS.failed.id }),
      secondIn: (telemetry) => featureSample(telemetry, "serving"),
      objectiveMs: Number(parameters.latencyObjectiveMs),
      readNow: readRequestFigures,
      readLateOrFailed(nodes) {
        const counts = readClients(nodes);
        return counts && counts.late + counts.failed;
      },
      tradeOff: TRADE_OFF,
      setLoad: (requests) => ({ kind: "set_inference_load", target: "network", requests }),
      ...(parameters.trafficPattern === "varying" &&
        hasOutsideClients(parameters) && {
          restorePattern: { kind: "restore_inference_load", target: "network" },
        }),
      readLoad(nodes) {
        const clients = clientNode(nodes);
        return clients && loadOn(clients, Number(parameters.requestsPerSecond));
      },
    }),
    OUTSIDE_CLIENTS.add({
      children: [BALANCER, CLIENT].map((name) =>
        hasOutsideClients(parameters) ? withoutCost(name) : namedServer(name),
      ),
      balancer: BALANCER,
      readFailed: (nodes) => failedValidOf(readTraffic(nodes) ?? NO_TRAFFIC),
    }),
    READINESS_CHECKS.add(hasLoadedModel),
    PRE_STOP.add(drain),
  ];
}
