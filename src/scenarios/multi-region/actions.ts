/** Outages, and work for the on-demand agents. Parsers load this file for every scenario, so it imports only names of the model. */

import { nodeName, pluralize } from "#beam/base/index.ts";
import { type Node, sendFromOutside } from "#beam/kernel/index.ts";
import { applyInput } from "#beam/world/apply-input.ts";
import type { ProposalValue } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { whyLostBy } from "#beam/world/faults/request-action.ts";
import { quoted } from "#beam/world/faults/tokens.ts";
import { extraNodeOf, ORCHESTRATOR } from "#mabeam/platform/index.ts";
import { DISPATCHER, LEVELS, type Level, MULTI_REGION, placeName, REQUEST_TASKS } from "./model/names.ts";

type Domain = { readonly level: Level; readonly name: ProposalValue };

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    begin_outage: Domain;
    end_outage: Domain;
    request_on_demand_tasks: { readonly count: number };
  }
}

function nodesIn({ scenario }: Affected, { level, name }: Domain): readonly number[] {
  return scenario.failureDomains?.get(`${level} ${String(name).toLowerCase()}`) ?? [];
}

function onDomain(verb: string, kind: "crash_node" | "restart_node") {
  return {
    family: "node",
    role: "order",
    target: "world",
    fields: [
      choiceField("level", "Level", LEVELS),
      {
        name: "name",
        title: "Name",
        unit: "",
        type: { is: "value" },
        isOptional: false,
        initial: "virginia",
      },
    ],
    samples: [{ level: "region" as const }],
    phrases: LEVELS.map((level) => ({ words: `${verb} ${level} {name}`, when: { level } })),
    whySkipped(world: Affected, domain: Domain) {
      if (nodesIn(world, domain).length > 0) return undefined;
      const known = [...(world.scenario.failureDomains?.keys() ?? [])].join(", ");
      return `no node runs in ${domain.level} ${quoted(String(domain.name))}; nodes run in ${known}`;
    },
    apply(world: Affected, domain: Domain, inputSeq: number) {
      const outage = { nodes: nodesIn(world, domain), isOver: kind === "restart_node" };
      for (const node of outage.nodes) applyInput(world, { kind, target: nodeName(node) }, inputSeq);
      for (const orchestrator of ORCHESTRATOR.valuesIn(world.nodes[0] as Node))
        orchestrator.onOutage(world.nodes, outage);
    },
  } as const;
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...onDomain("take down", "crash_node"),
    kind: "begin_outage",
    title: "Zone or region outage",
    what: "All nodes in the zone or region crash at once.",
    fault(domain, world) {
      const [nodes, place] = [nodesIn(world, domain), placeName(String(domain.name))];
      return {
        mark: "down",
        effect: "crash",
        subject: place,
        nodes: nodes.map(nodeName),
        cure: `Restore ${place}`,
        stands: () => nodes.some((node) => !world.nodes[node]?.up),
      };
    },
    end: (action) => ({ ...action, kind: "end_outage" }),
    narration: { en: ({ level, name }, who) => `${who} took down ${level} ${placeName(String(name))}` },
  }),
  defineAction({
    ...onDomain("restore", "restart_node"),
    kind: "end_outage",
    title: "End an outage",
    what: "The nodes in the zone or region boot from their disks.",
    narration: { en: ({ level, name }, who) => `${who} restored ${level} ${placeName(String(name))}` },
  }),
  defineAction({
    kind: "request_on_demand_tasks",
    family: "load",
    role: "order",
    target: "world",
    title: "Invoke on-demand agents",
    what: "Queues training tasks for the on-demand agents, which start if they are stopped.",
    fields: [numberField("count", "Tasks", [1, 3, 100], { whole: true })],
    phrases: [{ words: "invoke {count} training tasks" }],
    reportsOutcome: true,
    whyLost: (world, _, inputSeq) => whyLostBy(world, DISPATCHER, [REQUEST_TASKS, inputSeq]),
    whySkipped: ({ nodes }) =>
      extraNodeOf(nodes, MULTI_REGION)?.names.has(DISPATCHER) === true
        ? undefined
        : "no dispatcher of on-demand agents is running",
    apply({ nodes }, { count }, inputSeq) {
      const node = extraNodeOf(nodes, MULTI_REGION);
      if (node?.up === true) sendFromOutside(node, DISPATCHER, [REQUEST_TASKS, count, inputSeq], inputSeq);
    },
    narration: { en: ({ count }, who) => `${who} invoked ${pluralize(count, "training task")}` },
  }),
];
