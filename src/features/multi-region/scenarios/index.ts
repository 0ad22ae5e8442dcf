/** multi-region: the platform's nodes are placed in zones, and one further node is their client. */

import { summaryIn } from "../../../analysis/catalog.ts";
import { assert } from "../../../engine/base/index.ts";
import { type ChildSpec, defineSupervisor } from "../../../engine/otp/index.ts";
import type { ParameterSpec, Parameters, Scenario } from "../../../engine/world/scenario.ts";
import { agentName, type ClusterExtension } from "../../../platform/cluster/index.ts";
import { extendPlatform } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { CHECKERS } from "../checkers.ts";
import { domainsOf, linksOf, nearestFirst, readLayout } from "../layout.ts";
import { manifest } from "../manifest.ts";
import { dispatcherModule } from "../model/dispatcher.ts";
import { gatewayModule, writesMachine } from "../model/gateway.ts";
import { DISPATCHER, REGION_GATEWAY, WRITE_CLIENT } from "../model/names.ts";
import { type OnDemandSettings, onDemandRole } from "../model/on-demand-role.ts";
import { writeClientModule } from "../model/write-client.ts";
import { readFigures, takeRegionSample } from "../readings.ts";
import { DEFAULT_LATENCY, DEFAULT_PRICES, SAME_ZONE_ROUND_TRIP_MS } from "../tables.ts";
import { en } from "../text/en.ts";

const DEFAULT_NODES = 5;
const CLIENT_SUPERVISOR = "client_sup";

const PARAMETERS: readonly ParameterSpec[] = [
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
];

function server(name: string): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [name, null, { name }]] };
}

/** The last agents of the roster; one always stays on. */
function onDemandSettingsOf(parameters: Parameters): OnDemandSettings {
  const number = (name: string): number => Number(parameters[name]);
  const team = number("nodes") * number("agentsPerNode");
  const count = Math.min(team - 1, number("onDemandAgents"));
  return {
    agents: Array.from({ length: count }, (_, i) => agentName(team - count + i)),
    coldStartUs: number("coldStartMs") * 1_000,
    idleTimeoutUs: number("idleTimeoutS") * 1_000_000,
    burstEveryUs: number("burstEveryS") * 1_000_000,
    clientNode: number("nodes"),
  };
}

function clusterOf(parameters: Parameters): ClusterExtension {
  const layout = readLayout(parameters);
  assert(layout.ok, layout.ok ? "" : layout.error);
  const onDemand = onDemandSettingsOf(parameters);
  const clients = [WRITE_CLIENT, ...(onDemand.agents.length > 0 ? [DISPATCHER] : [])];
  return {
    modules: [
      gatewayModule(onDemand),
      writeClientModule(nearestFirst(layout.value)),
      dispatcherModule(onDemand),
      defineSupervisor(CLIENT_SUPERVISOR, () => ["ok", [{ intensity: 10, period: 5 }, clients.map(server)]]),
    ],
    children: () => [server(REGION_GATEWAY)],
    machines: [writesMachine],
    role: onDemandRole(onDemand),
  };
}

const base = extendPlatform({
  summary: summaryIn(manifest, "multi-region"),
  parameters: PARAMETERS,
  defaults: { nodes: DEFAULT_NODES, agentsPerNode: 1 },
  campaignParameters: {
    ...{ nodes: 3, placement: "virginia_a/ohio_a/oregon_a" },
    ...{ onDemandAgents: 1, coldStartMs: 300, idleTimeoutS: 1, burstEveryS: 4 },
  },
  cluster: ({ parameters }) => clusterOf(parameters),
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
});

const multiRegion: Scenario = {
  ...base,
  nodes: DEFAULT_NODES + 1,
  link: { ...base.link, minUs: SAME_ZONE_ROUND_TRIP_MS * 500 },
  withParameters(parameters) {
    const layout = readLayout(parameters);
    const placed = layout.ok && {
      linkBetween: linksOf(layout.value),
      failureDomains: domainsOf(layout.value),
    };
    return { nodes: Number(parameters["nodes"] ?? DEFAULT_NODES) + 1, ...placed };
  },
  checkFiles(parameters, resources) {
    const layout = readLayout(parameters);
    return layout.ok ? base.checkFiles?.(parameters, resources) : layout.error;
  },
  boot: (node, parameters) =>
    node === parameters["nodes"] ? ["root", "start", [CLIENT_SUPERVISOR, null]] : base.boot(node, parameters),
  // The client's node is no part of the platform's health.
  sample: (nodes) => ({
    ...(base.sample?.(nodes.slice(0, -1)) as object),
    extension: takeRegionSample(nodes),
  }),
  summarize(nodes, given) {
    const layout = readLayout(given.parameters);
    const regions = layout.ok && given.network ? readFigures(nodes, layout.value, given.network) : null;
    return { regions, ...(base.summarize?.(nodes.slice(0, -1), given) as object) };
  },
};

export const SCENARIOS: readonly Scenario[] = [multiRegion];
