/** How serving is reached from outside the cluster: its clients and their objectives, a readiness check, and draining. */

import type { Blocking, Context } from "../../engine/kernel/index.ts";
import { type ChildSpec, tryCall } from "../../engine/otp/index.ts";
import {
  CLIENT_FIGURES,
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
import { startAimd } from "./aimd.ts";
import type { ServingParameters } from "./feature.ts";
import { METRICS } from "./model/metrics.ts";
import { BALANCER, CLIENT, GATEWAY } from "./model/names.ts";
import { LATE_AFTER_US } from "./model/node-outcomes.ts";
import { sampleServedAccuracy, servingObjectives } from "./model/objectives.ts";
import { localRegistry } from "./model/registry-server.ts";
import { failedValidOf } from "./model/traffic.ts";
import { clientNode, loadOn, readClients } from "./read-clients.ts";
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

export function deploymentHooks({ parameters }: PlatformSetup<ServingParameters>): readonly HookValue[] {
  const objectiveMs = Number(parameters.latencyObjectiveMs);
  return [
    OUTCOME_SAMPLERS.add(sampleServedAccuracy),
    ...servingObjectives(objectiveMs).map(SERVICE_LEVEL_OBJECTIVES.add),
    LATE_AFTER_US.add(1_000 * objectiveMs),
    CLIENT_FIGURES.add({
      metric: METRICS.responseMs.id,
      failures: METRICS.failed.id,
      secondIn: (telemetry) => featureSample(telemetry, "serving"),
      objectiveMs,
      readNow: readRequestFigures,
      readLateOrFailed(nodes) {
        const { late, failed } = readClients(nodes);
        return late + failed;
      },
      tradeOff: TRADE_OFF,
      handWrittenRule: {
        variable: TRADE_OFF.variable,
        everyUs: 250_000,
        start: (world) => startAimd(world, "backlog"),
      },
      setLoad: (requests) => ({ kind: "set_inference_load", target: "network", requests }),
      ...(parameters.trafficPattern === "varying" && {
        restorePattern: { kind: "restore_inference_load", target: "network" },
      }),
      readLoad: (nodes) => loadOn(clientNode(nodes), Number(parameters.requestsPerSecond)),
    }),
    OUTSIDE_CLIENTS.add({
      children: [BALANCER, CLIENT].map(withoutCost),
      balancer: BALANCER,
      readFailed: (nodes) => failedValidOf(readClients(nodes)),
    }),
    READINESS_CHECKS.add(hasLoadedModel),
    PRE_STOP.add(drain),
  ];
}
