/** multi-region: the platform's nodes are placed in zones, and one further node is their client. */

import { mistake } from "#beam/base/index.ts";
import { defineSupervisor, namedServer } from "#beam/otp/index.ts";
import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import type { HookValue } from "#foundation/hooks/index.ts";
import {
  agentName,
  type ClusterExtension,
  type FeatureLayout,
  GEOGRAPHY,
  outsideClientsOn,
  type PlatformFeature,
  type PlatformParameters,
  RESERVED_AGENTS,
} from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { domainsOf, type Layout, linksOf, nearestFirst, readLayout, roundTripUsOf } from "./layout.ts";
import { manifest } from "./manifest.ts";
import { dispatcherModule } from "./model/dispatcher.ts";
import { gatewayModule, writesMachine } from "./model/gateway.ts";
import { DISPATCHER, REGION_GATEWAY, WRITE_CLIENT } from "./model/names.ts";
import { type OnDemandSettings, onDemandRole } from "./model/on-demand-role.ts";
import { writeClientModule } from "./model/write-client.ts";
import { readFigures, takeRegionSample } from "./readings.ts";
import { DEFAULT_LATENCY, DEFAULT_PRICES, SAME_ZONE_ROUND_TRIP_MS } from "./tables.ts";
import { en } from "./text/en.ts";

const CLIENT_SUPERVISOR = "client_sup";

const PARAMETERS = [
  {
    name: "placement",
    title: "Zones of n1, n2, … (a shorter list repeats)",
    initial: "virginia_a/virginia_b/virginia_c",
  },
  { name: "clientRegion", title: "Region of the client", initial: "virginia" },
  { name: "latency", title: "Latency table", initial: DEFAULT_LATENCY, group: "Tables" },
  { name: "prices", title: "Price table", initial: DEFAULT_PRICES, group: "Tables" },
  { name: "onDemandAgents", title: "On-demand agents", initial: 2, min: 0, max: 20, isWhole: true },
  { name: "coldStartMs", title: "Cold start (ms)", initial: 1_000, min: 0, max: 30_000 },
  { name: "idleTimeoutS", title: "Idle time before an agent stops (s)", initial: 2, min: 0.5, max: 3_600 },
  {
    name: "burstEveryS",
    title: "Time between bursts of requests (s; 0: none)",
    initial: 10,
    min: 0,
    max: 3_600,
  },
] as const satisfies readonly ParameterSpec[];

export type MultiRegionParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

/** The last agents of the roster; one always stays on. */
function onDemandSettingsOf({
  parameters,
  extraNode,
}: FeatureLayout<MultiRegionParameters>): OnDemandSettings {
  const number = (name: keyof MultiRegionParameters): number => Number(parameters[name]);
  const team = number("nodes") * number("agentsPerNode");
  const count = Math.min(team - 1, number("onDemandAgents"));
  return {
    agents: Array.from({ length: count }, (_, i) => agentName(team - count + i)),
    coldStartUs: number("coldStartMs") * 1_000,
    idleTimeoutUs: number("idleTimeoutS") * 1_000_000,
    burstEveryUs: number("burstEveryS") * 1_000_000,
    clientNode: extraNode,
  };
}

/** `check` has passed by then. */
function checkedLayout({ parameters }: FeatureLayout<MultiRegionParameters>): Layout {
  const layout = readLayout(parameters);
  return layout.ok ? layout.value : mistake(layout.error);
}

function geographyOf(setup: FeatureLayout<MultiRegionParameters>): HookValue {
  const layout = checkedLayout(setup);
  const roundTripUs = (from: number, to: number): number => roundTripUsOf(layout, from, to);
  const nodes = [...layout.sites.keys()];
  const longestRoundTripUs = Math.max(...nodes.flatMap((from) => nodes.map((to) => roundTripUs(from, to))));
  return GEOGRAPHY.add({ clientNode: setup.extraNode, roundTripUs, longestRoundTripUs });
}

function clusterOf(setup: FeatureLayout<MultiRegionParameters>): ClusterExtension {
  const onDemand = onDemandSettingsOf(setup);
  const clients = [WRITE_CLIENT, ...(onDemand.agents.length > 0 ? [DISPATCHER] : [])];
  return {
    modules: [
      gatewayModule(onDemand),
      writeClientModule(nearestFirst(checkedLayout(setup))),
      dispatcherModule(onDemand),
      defineSupervisor(CLIENT_SUPERVISOR, (ctx) => [
        "ok",
        [
          { intensity: 10, period: 5 },
          [...clients.map((name) => namedServer(name)), ...outsideClientsOn(ctx)],
        ],
      ]),
    ],
    children: () => [namedServer(REGION_GATEWAY)],
    machines: [writesMachine],
    role: onDemandRole(onDemand),
  };
}

export const FEATURE: PlatformFeature<MultiRegionParameters> = {
  ...manifest.platformFeature,
  // Its links are the base, on which other features set their limits.
  order: -1,
  parameters: PARAMETERS,
  campaignParameters: {
    placement: "virginia_a/ohio_a/oregon_a",
    ...{ onDemandAgents: 1, coldStartMs: 300, idleTimeoutS: 1, burstEveryS: 4 },
  },
  check(parameters) {
    const layout = readLayout(parameters);
    return layout.ok ? undefined : layout.error;
  },
  hooks: (setup) => [geographyOf(setup), ...onDemandSettingsOf(setup).agents.map(RESERVED_AGENTS.add)],
  cluster: clusterOf,
  hostsOutsideClients: true,
  extraNodeTitle: "outside client",
  extraNode: () => ["root", "start", [CLIENT_SUPERVISOR, null]],
  network({ parameters }) {
    const layout = readLayout(parameters);
    return layout.ok ? { linkBetween: linksOf(layout.value), failureDomains: domainsOf(layout.value) } : {};
  },
  minLatencyUs: SAME_ZONE_ROUND_TRIP_MS * 500,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sample: takeRegionSample,
  summarize(nodes, { parameters, network }) {
    const layout = readLayout(parameters);
    return { regions: layout.ok && network ? readFigures(nodes, layout.value, network) : null };
  },
};
