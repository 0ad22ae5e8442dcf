/** The supervisor of a node's Foundation: its services, their dependencies and their settings. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer } from "#beam/otp/index.ts";
import { ALERT_EVENTS, ALERTS, alertsChild } from "#foundation/alerts/index.ts";
import { FOUNDATION_EVENTS } from "#foundation/catalogue.ts";
import { CACHE_TTL, CONFIG_EVENTS, type ConfigSchema } from "#foundation/config/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import {
  createEventTable,
  EVENT_RETENTION,
  EVENT_STORE,
  eventStoreChild,
  HOT_LIMIT,
  STORED_EVENT_METRICS,
} from "#foundation/event-store/index.ts";
import { HEALTH_EVENTS, HEALTH_MONITOR, HEALTH_SETTINGS } from "#foundation/health/index.ts";
import { PROCESS_REGISTRY, REGISTRY_SUPERVISOR } from "#foundation/registry/index.ts";
import { MANAGED_REGISTRY_EVENTS, managedRegistryChild } from "#foundation/registry/switching/index.ts";
import {
  CONFIG_SERVER,
  createServiceTable,
  SERVICE_EVENTS,
  SERVICE_REGISTRY,
  type ServiceSpec,
  startOrder,
} from "#foundation/service/index.ts";
import { type FlaggedServer, flaggedServersChild, withFlags } from "#foundation/spawn-sites/index.ts";
import {
  type Catalogue,
  composeCatalogue,
  type MetricDefinition,
  STANDARD_METRICS,
  TELEMETRY,
  telemetryChild,
} from "#foundation/telemetry/index.ts";
import { AGENT_DIRECTORY, AGENT_STATES } from "../../agents/core/index.ts";
import { VARIABLES } from "../../coordination/index.ts";
import { alertRulesIn } from "./alert-rules.ts";

/** Module and registered name. */
export const FOUNDATION = "foundation";

/** Seeded bug: the services start in the order in which they are listed. */
const IGNORES_DEPENDENCIES = "foundation_ignores_dependencies";

export type FoundationOptions = {
  /** Size of the cluster. */
  readonly nodes: number;
  /** Events, metrics and settings of the layers above, in addition to the Foundation's own. */
  readonly catalogue?: Catalogue;
  readonly metrics?: readonly MetricDefinition[];
  readonly settings?: ConfigSchema;
  /** Services that others start after the Foundation. Default: consensus and the servers of the agent layer. */
  readonly services?: readonly ServiceSpec[];
};

export const FOUNDATION_SERVICES: readonly ServiceSpec[] = [
  { name: ALERTS, dependsOn: [TELEMETRY, HEALTH_MONITOR] },
  { name: CONFIG_SERVER, dependsOn: [EVENT_STORE] },
  { name: EVENT_STORE, dependsOn: [TELEMETRY] },
  { name: HEALTH_MONITOR, dependsOn: [SERVICE_REGISTRY, CONFIG_SERVER] },
  { name: PROCESS_REGISTRY, dependsOn: [] },
  { name: SERVICE_REGISTRY, dependsOn: [PROCESS_REGISTRY] },
  { name: TELEMETRY, dependsOn: [] },
];

const AGENT_SERVICES: readonly ServiceSpec[] = [
  { name: CONSENSUS, dependsOn: [] },
  { name: AGENT_DIRECTORY, dependsOn: [] },
  { name: AGENT_STATES, dependsOn: [] },
  { name: VARIABLES, dependsOn: [CONSENSUS] },
];

/** The monitors, which are in the tree only while their flags are on. */
const MONITORS: readonly FlaggedServer[] = [
  { name: SERVICE_REGISTRY, kind: "dependency_loop", isDeferred: true },
  { name: HEALTH_MONITOR, kind: "health_loop", isDeferred: true },
  { name: ALERTS, kind: "alert_loop", isDeferred: false },
];

const ALERTS_EVERY_US = 500_000;

/** The process registry runs under a supervisor of its own. */
export function childIdOf(service: string): string {
  return service === PROCESS_REGISTRY ? REGISTRY_SUPERVISOR : service;
}

/** To be put first among the children of a node's root supervisor. */
export function platformFoundationChildren(options: FoundationOptions): readonly ChildSpec[] {
  const args = [FOUNDATION, options as unknown as Term, { name: FOUNDATION }];
  return [
    { id: FOUNDATION, start: ["supervisor", "start_link", args], type: "supervisor" },
    flaggedServersChild({ parent: FOUNDATION, servers: MONITORS }),
  ];
}

/** one_for_one: a service outlives its dependencies and is told when they are lost and ready again. */
export const foundationSupervisor = defineSupervisor(FOUNDATION, (ctx, options: FoundationOptions) => {
  createServiceTable(ctx);
  createEventTable(ctx);
  const specs = withFlags(childSpecs(ctx, options), MONITORS);
  const order = ctx.hasDefect(IGNORES_DEPENDENCIES) ? FOUNDATION_SERVICES : startOrder(FOUNDATION_SERVICES);
  const children = order.flatMap(({ name }) => specs.filter(({ id }) => id === childIdOf(name)));
  return ["ok", [{ strategy: "one_for_one", intensity: 30, period: 10 }, children]];
});

function childSpecs(ctx: Context, options: FoundationOptions): readonly ChildSpec[] {
  const { nodes, catalogue = {}, metrics = [], settings = [] } = options;
  const services = startOrder([...FOUNDATION_SERVICES, ...(options.services ?? AGENT_SERVICES)]);
  const own = [
    FOUNDATION_EVENTS,
    SERVICE_EVENTS,
    CONFIG_EVENTS,
    HEALTH_EVENTS,
    ALERT_EVENTS,
    MANAGED_REGISTRY_EVENTS,
  ];
  const schema = [...settings, ...foundationSettings(nodes)];
  return [
    telemetryChild({
      catalogue: composeCatalogue(...own, catalogue),
      metrics: [...STANDARD_METRICS, ...STORED_EVENT_METRICS, ...metrics],
    }),
    managedRegistryChild(),
    eventStoreChild(),
    namedServer(SERVICE_REGISTRY, services),
    namedServer(CONFIG_SERVER, { schema, listeners: services.map(({ name }) => name) }),
    namedServer(HEALTH_MONITOR, { services, nodes }),
    alertsChild({ rules: alertRulesIn(ctx), everyUs: ALERTS_EVERY_US, pager: null }),
  ];
}

export function foundationSettings(nodes: number): ConfigSchema {
  const type = "integer";
  return [
    ...HEALTH_SETTINGS,
    { path: CACHE_TTL, title: "Agents use cached settings for", type, initial: 15_000, min: 0, max: 300_000 },
    { path: EVENT_RETENTION, title: "Events kept per node", type, initial: HOT_LIMIT, min: 100, max: 10_000 },
    { path: "cluster.nodes", title: "Nodes", type, initial: nodes, min: nodes, max: nodes, isReadOnly: true },
  ];
}
