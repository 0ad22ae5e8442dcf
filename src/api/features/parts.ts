/** Maps the options of `defineFeature` that are not about variables onto the contract of built-in features. */

import type { Module, Node, Term } from "../../engine/kernel/index.ts";
import type { ActionSpec } from "../../engine/world/faults/action-spec.ts";
import type { ParameterSpec } from "../../engine/world/scenario.ts";
import {
  type AgentRole,
  METRIC_TITLES,
  MODEL_RESULTS,
  type OwnTeamIn,
  type PlatformFeature,
  SERVICE_LEVEL_OBJECTIVES,
  summarizePlatform,
  TEAM_RESULTS,
} from "../../platform/cluster/index.ts";
import type { PartOptions, Service } from "../feature-options.ts";
import { actionSpecs } from "./actions.ts";
import { addedRole, teamRole } from "./agent.ts";
import { checkBehaviour, teamOf } from "./agent-options.ts";
import { DECLARED_EVENTS, eventMessages } from "./events.ts";
import {
  chartOf,
  METRIC_EVENT,
  METRIC_NAMES,
  metricDefinitions,
  summarizeMetrics,
  summaryLabels,
} from "./metrics.ts";
import { NEEDS } from "./needs.ts";
import { objectiveDefinitions } from "./objectives.ts";
import { listOf } from "./options.ts";
import { RUNTIME } from "./runtime.ts";
import { ownService, SERVICE_NAMES } from "./services.ts";
import { parameterSpecs, settingSpecs } from "./values.ts";

export const PART_OPTIONS = [
  "parameters",
  "settings",
  "agent",
  "agents",
  "network",
  "results",
  "services",
  "modules",
  "children",
  "needs",
  "metrics",
  "objectives",
  "events",
  "checkers",
];

export function partsOf(
  options: PartOptions<Term> & { readonly id: string },
): Omit<PlatformFeature, "id" | "title" | "summary"> {
  const { id } = options;
  const at = (option: string): string => `feature ${id}: ${option}`;
  const services = listOf(at("services"), options.services).map((one) =>
    ownService(at("services"), one as Module | Service<Term>),
  );
  const parameters = parameterSpecs(at("parameters"), options.parameters);
  const { role, ownTeam, actions: agentActions } = agentPartsOf(options, parameters);
  const modules = listOf(at("modules"), options.modules);
  if (modules.some((module) => typeof module?.name !== "string"))
    throw new Error(
      `${at("modules")} must hold results of defineServer, or objects with a name and functions`,
    );
  const children = listOf(at("children"), options.children);
  if (children.some((child) => !Array.isArray(child?.start)))
    throw new Error(`${at("children")} must hold results of serverChild, supervisorChild and the like`);
  const checkers = listOf(at("checkers"), options.checkers);
  if (checkers.some((checker) => typeof checker?.create !== "function"))
    throw new Error(`${at("checkers")} must hold results of defineChecker`);
  const needs = listOf(at("needs"), options.needs).map((name) => {
    const need = NEEDS.get(name);
    if (need !== undefined) return need;
    throw new Error(`${at("needs")} can list ${[...NEEDS.keys()].join(", ")}; got ${String(name)}`);
  });
  const settings = settingSpecs(at("settings"), options.settings);
  const metrics = metricDefinitions(at("metrics"), options.metrics);
  const objectives = objectiveDefinitions(at("objectives"), options.objectives);
  const hasProcesses = services.length + modules.length > 0 || role !== undefined;
  const teamNeeds = ownTeam ? [TEAM_RESULTS, ...(options.results ? [MODEL_RESULTS] : [])] : [];
  const others = modules.filter(({ name }) => services.every(({ spec }) => spec.name !== name));
  return {
    parameters,
    needs: [...(hasProcesses ? [RUNTIME] : []), ...teamNeeds, ...needs],
    ...(ownTeam && { ownTeam }),
    hasServices: services.length > 0,
    checkers,
    actions: [...services.flatMap(({ actions }) => actions), ...agentActions],
    messages: eventMessages(at("events"), options.events),
    charts: metrics.map(chartOf),
    titles: new Map([
      ...metrics.map((metric) => [metric.id, metric.title] as const),
      ...settings.map(({ path, title }) => [path, title] as const),
    ]),
    objectiveIds: objectives.map((objective) => objective.id),
    hooks: () => [
      ...objectives.map(SERVICE_LEVEL_OBJECTIVES.add),
      ...metrics.map(({ id: metric, title }) => METRIC_TITLES.add({ id: metric, title })),
      ...services.map(({ spec }) => SERVICE_NAMES.add(spec.name)),
      ...metrics.map(({ id: metric, event }) =>
        event.startsWith(METRIC_EVENT) ? METRIC_NAMES.add(metric) : DECLARED_EVENTS.add(event),
      ),
    ],
    cluster: () => ({
      modules: [...services.map(({ module }) => module), ...others],
      children: () => [...children, ...services.map(({ child }) => child)],
      services: services.map(({ spec }) => spec),
      metrics,
      settings,
      ...(role && { role }),
    }),
    ...(metrics.length > 0 && {
      summarize: (nodes) => ({ [sectionName(id, nodes)]: summarizeMetrics(metrics, nodes) }),
      keyResults: summaryLabels(metrics),
    }),
  };
}

function agentPartsOf(
  options: PartOptions<Term> & { readonly id: string },
  parameters: readonly ParameterSpec[],
): { readonly role?: AgentRole; readonly ownTeam?: OwnTeamIn; readonly actions: readonly ActionSpec[] } {
  const { id, agent, agents, network, results } = options;
  const where = `feature ${id}: ${agents === undefined ? "agent" : "agents"}`;
  if (agent !== undefined && agents !== undefined)
    throw new Error(`feature ${id}: agent extends the learning agents, and agents replaces them; keep one`);
  if (agents !== undefined) {
    const ownTeam = teamOf(where, id, { ...options, agents }, parameters);
    // Kinds may share an action. The first one's title and fields count.
    const actions = Object.assign(
      {},
      ...Object.values(agents)
        .map((one) => one.actions)
        .toReversed(),
    );
    return { ownTeam, role: teamRole(where, id, agents), actions: actionSpecs(`${where}: actions`, actions) };
  }
  if ((network ?? results) !== undefined)
    throw new Error(
      `feature ${id}: ${network ? "network" : "results"} is for a team of your own, so it needs the option agents`,
    );
  if (agent === undefined) return { actions: [] };
  checkBehaviour(where, agent);
  return { role: addedRole(where, id, agent), actions: actionSpecs(`${where}: actions`, agent.actions) };
}

/** A section would replace a field of the platform's summary that has its name. */
function sectionName(id: string, nodes: readonly Node[]): string {
  return id in summarizePlatform(nodes) ? `${id}Feature` : id;
}
