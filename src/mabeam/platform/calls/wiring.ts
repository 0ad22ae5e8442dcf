/** What a node of the platform runs for Comms, the data guard and the hot calls. */

import type { Module } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedSupervisor } from "#beam/otp/index.ts";
import { CIRCUIT_EVENTS, circuitChild, circuitModule } from "#foundation/circuit-breaker/index.ts";
import { type PoolConfig, poolModule } from "#foundation/pool/index.ts";
import { RATE_LIMITS, rateLimiterChild, rateLimiterModule } from "#foundation/rate-limiter/index.ts";
import type { ServiceSpec } from "#foundation/service/index.ts";
import type { Catalogue, DeclaredMetric, MetricDefinition } from "#foundation/telemetry/index.ts";
import { READ_STATUS } from "../../agents/roster-server.ts";
import { COMMS, COMMS_EVENTS, COMMS_MODULES, commsChild, REQUEST_DURATION } from "../../comms/index.ts";
import { NEEDS_SNAPSHOT } from "../model/variable-events.ts";
import { AGENT_OPERATIONS } from "./agent-calls.ts";
import { CHECK_RATE, dataServiceModule, FETCH } from "./data-service.ts";
import { CALL_EVENTS } from "./events.ts";
import { LIST_AGENTS } from "./health-calls.ts";
import { DATA_POOL } from "./names.ts";
import { SESSION_STATUS } from "./protocol-calls.ts";

const DATA_GUARD = "data_guard";
const CONNECTIONS: PoolConfig = { size: 2, overflowMax: 2 };

const guardSupervisor = defineSupervisor(DATA_GUARD, () => {
  const start = ["gen_server", "start_link", [DATA_POOL, CONNECTIONS, { name: DATA_POOL }]] as const;
  const children = [rateLimiterChild(), circuitChild(), { id: DATA_POOL, start }];
  return ["ok", [{ strategy: "one_for_one", intensity: 30, period: 10 }, children]];
});

export const CALL_CHILDREN: readonly ChildSpec[] = [namedSupervisor(DATA_GUARD), commsChild()];

export const CALL_SERVICES: readonly ServiceSpec[] = [RATE_LIMITS, DATA_POOL, COMMS].map((name) => ({
  name,
  dependsOn: [],
}));

export const CALL_MODULES: readonly Module[] = [
  ...COMMS_MODULES,
  guardSupervisor,
  rateLimiterModule,
  circuitModule,
  // A service's module has the name of its process.
  { ...poolModule, name: DATA_POOL },
  dataServiceModule,
];

export const OPERATIONS = [
  ...AGENT_OPERATIONS,
  READ_STATUS,
  NEEDS_SNAPSHOT,
  LIST_AGENTS,
  CHECK_RATE,
  FETCH,
  SESSION_STATUS,
] as const;

export const CALL_CATALOGUE: Catalogue = { ...CALL_EVENTS, ...COMMS_EVENTS, ...CIRCUIT_EVENTS };

export const HOT_CALL_LATENCY: MetricDefinition = {
  id: "hot_call.latency",
  title: "Hot call latency",
  hint: "How long the caller of a hot call waited, as a blocking call or with its cure.",
  kind: "histogram",
  unit: "ms",
  event: "hot_call.finished",
  value: "waitedUs",
  divideBy: 1_000,
  labels: ["call", "mode"],
} satisfies DeclaredMetric;

export const TASKS_BY_DATA: MetricDefinition = {
  id: "agent.tasks_by_data",
  title: "Tasks by data",
  hint: "Tasks on fresh examples, and tasks that repeated the last ones because no load had arrived.",
  kind: "counter",
  unit: "",
  event: "agent.data_used",
  labels: ["data"],
} satisfies DeclaredMetric;

export const CALL_METRICS: readonly MetricDefinition[] = [HOT_CALL_LATENCY, TASKS_BY_DATA, REQUEST_DURATION];
