/** The Services page, and the event store for the Events page. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { type LiveView, textParam, type ViewExtension, type ViewParams } from "../../../host/live-view.ts";
import type { ManagerState } from "../../../platform/cluster/index.ts";
import {
  AGENT_MANAGER,
  readAgentStates,
  readCensus,
  readConfig,
  readEventTotals,
  readProposalHealth,
  readServerState,
  readStatus,
  readStoredEvents,
  readTeam,
} from "../../../platform/cluster/index.ts";
import type { ConfigClient } from "../../../platform/foundation/config/index.ts";
import type { Fallback, ServicesData, StoreData } from "./assigns.ts";
import { createPacedReading } from "./paced-reading.ts";
import { healthFigure, storedEventRow } from "./rows.ts";

const EVENTS_SHOWN = 200;
/** A vote of the largest team leaves two events for each agent. */
const CORRELATED_EVENTS_SHOWN = 600;

export function createServicesView(): LiveView<"services"> {
  const read = createPacedReading(({ world }): ServicesData => {
    const { nodes } = world;
    const [status, config] = [readStatus(world), readConfig(nodes)];
    return {
      health: healthFigure(status),
      services: status.services,
      config,
      fallback: readFallback(nodes),
      census: readCensus(nodes),
      proposals: readProposalHealth(nodes),
    };
  });
  return { name: "services", render: (run, driving, params) => ({ data: read(run, driving, params) }) };
}

function readFallback(nodes: readonly Node[]): Fallback {
  const agents = [...readAgentStates(nodes).values()].map(({ client }) => client);
  const managers = nodes.flatMap((node) => readServerState<ManagerState>(node, AGENT_MANAGER)?.client ?? []);
  const count = (wanted: ConfigClient["mode"]): number => agents.filter(({ mode }) => mode === wanted).length;
  return {
    live: count("live"),
    cache: count("cache"),
    expired: count("expired"),
    waiting: [...agents, ...managers].flatMap(({ queue }) => queue).filter((one) => one.wasQueued).length,
  };
}

/** Parameter `correlation`: the id to follow. */
export function createEventsExtension(): ViewExtension<"events"> {
  const read = createPacedReading(readStore);
  return (run, params, { driving }) => ({ store: read(run, driving, params) });
}

function readStore({ world: { nodes, scenario } }: Run, params: ViewParams): StoreData {
  const correlation = textParam(params, "correlation");
  const newest = readStoredEvents(nodes, {
    order: "descending",
    ...(correlation === "" ? { limit: EVENTS_SHOWN } : { limit: CORRELATED_EVENTS_SHOWN, correlation }),
  });
  return {
    totals: readEventTotals(nodes),
    correlation,
    isProposal: readTeam(nodes).proposals.some(({ id }) => id === correlation),
    rows: (correlation === "" ? newest : newest.toReversed()).map((event) =>
      storedEventRow(event, scenario.messages),
    ),
  };
}
