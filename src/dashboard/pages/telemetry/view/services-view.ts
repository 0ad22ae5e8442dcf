/** The Services tab: the health of every service on every node, and the configuration. */

import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { ConfigClient } from "#foundation/config/index.ts";
import { readNodeCounter } from "#foundation/service/index.ts";
import { FALLBACK_TURNS } from "#mabeam/agents/core/index.ts";
import type { ManagerState } from "#mabeam/platform/index.ts";
import {
  AGENT_MANAGER,
  agentSettingsIn,
  changedSettings,
  readAgentStates,
  readAlertHistory,
  readCensus,
  readConfig,
  readOtherServers,
  readProposalHealth,
  readServerState,
  readStatus,
} from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import { healthFigure } from "../../shared/view/rows.ts";
import type { Fallback, ServicesData } from "./assigns.ts";

const RESOLVED_SHOWN_US = 30_000_000;

export function createServicesView(): LiveView<"services"> {
  const read = ({ world }: Run): ServicesData => {
    const { nodes } = world;
    const [status, config] = [readStatus(world), readConfig(nodes)];
    return {
      health: healthFigure(status),
      nodes: status.nodes,
      services: status.services,
      otherServers: readOtherServers(nodes),
      fallbackTurns: nodes.reduce((sum, node) => sum + readNodeCounter(node, FALLBACK_TURNS), 0),
      hung: nodes.flatMap((node) => hungServices(node, status.services)),
      alerts: currentAlerts(nodes, world.nowUs),
      config,
      fallback: readFallback(nodes, config),
      census: readCensus(nodes),
      proposals: readProposalHealth(nodes),
    };
  };
  return { name: "services", render: (run) => ({ data: hasPlatform(run) ? read(run) : null }) };
}

function hungServices(node: Node, services: ServicesData["services"]): ServicesData["hung"] {
  return services.flatMap(({ node: host, name }) => {
    const pid = host === node.name ? node.names.get(name) : undefined;
    const process = pid && node.find(pid);
    if (process === undefined || (process.suspensions === 0 && !process.isHung)) return [];
    return { pid: String(pid), canResume: !process.isHung };
  });
}

function currentAlerts(nodes: readonly Node[], nowUs: number): ServicesData["alerts"] {
  return readAlertHistory(nodes)
    .filter(({ resolvedAtUs }) => resolvedAtUs === null || nowUs - resolvedAtUs < RESOLVED_SHOWN_US)
    .reverse()
    .sort((a, b) => Number(a.resolvedAtUs !== null) - Number(b.resolvedAtUs !== null));
}

function readFallback(nodes: readonly Node[], config: ServicesData["config"]): Fallback {
  const states = [...readAgentStates(nodes).values()];
  const agents = states.map(({ client }) => client);
  const current = agentSettingsIn(
    Object.fromEntries(config.settings.map(({ path, value }) => [path, value])),
  );
  // The agents change the validation interval themselves all the time.
  const isBehind = ({ settings }: (typeof states)[number]): boolean =>
    config.settings.length > 0 &&
    changedSettings({ ...settings, validateEveryMs: current.validateEveryMs }, current).length > 0;
  const managers = nodes.flatMap((node) => readServerState<ManagerState>(node, AGENT_MANAGER)?.client ?? []);
  const count = (wanted: ConfigClient["mode"]): number => agents.filter(({ mode }) => mode === wanted).length;
  return {
    live: count("live"),
    behind: states.filter((state) => state.client.mode === "live" && isBehind(state)).length,
    cache: count("cache"),
    expired: count("expired"),
    waiting: [...agents, ...managers].flatMap(({ queue }) => queue).filter((one) => one.wasQueued).length,
  };
}
