/** The supervision tree, the code and the metric of Comms. */

import type { Module } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer } from "#beam/otp/index.ts";
import type { DeclaredMetric, MetricDefinition } from "#foundation/telemetry/index.ts";
import { type HubLimits, hubModule } from "./hub.ts";
import { COMMS, COMMS_HELPERS } from "./protocol.ts";
import { helperModule } from "./request-worker.ts";

const SUPERVISOR = "comms_sup";
const DEFAULT_LIMITS: HubLimits = { runningMax: 16, queuedMax: 50 };

/** one_for_all: without their hub, the helpers' results would reach nobody. */
const commsSupervisor = defineSupervisor(SUPERVISOR, (_ctx, limits: HubLimits) => {
  const children: readonly ChildSpec[] = [
    {
      id: COMMS_HELPERS,
      start: ["dynamic_supervisor", "start_link", [{ name: COMMS_HELPERS }]],
      type: "supervisor",
      shutdown: 1_000,
    },
    namedServer(COMMS, limits),
  ];
  return ["ok", [{ strategy: "one_for_all", intensity: 30, period: 10 }, children]];
});

export function commsChild(limits: HubLimits = DEFAULT_LIMITS): ChildSpec {
  const args = [SUPERVISOR, limits, { name: SUPERVISOR }];
  return { id: SUPERVISOR, start: ["supervisor", "start_link", args], type: "supervisor" };
}

export const COMMS_MODULES: readonly Module[] = [commsSupervisor, hubModule, helperModule];

export const REQUEST_DURATION: MetricDefinition = {
  id: "comms.request_duration",
  title: "Async request duration",
  hint: "From a request through Comms to its answer or error.",
  kind: "histogram",
  unit: "ms",
  event: "comms.request_finished",
  value: "durationUs",
  divideBy: 1_000,
  labels: ["tag", "outcome"],
} satisfies DeclaredMetric;
