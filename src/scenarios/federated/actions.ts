/** What a user can change in a running federation. Parsers load this file for every scenario, so it imports only names. */

import { pluralize } from "#beam/base/index.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { AGENTS_MAX, AGGREGATORS, FEDERATION } from "./model/names.ts";
import { whyTooMany } from "./model/team-size.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_aggregator: { readonly rule: string };
    poison_updates: { readonly agents: number };
    poison_client: NoFields;
    restore_client: NoFields;
    delay_updates: { readonly agents: number };
    drop_updates: { readonly percent: number };
  }
}

const coordinator = requestsTo({ server: FEDERATION }, "a federation coordinator");

function configure(world: Affected, settings: Record<string, string | number>, inputSeq: number): void {
  coordinator.send(world, [FEDERATION, "configure", settings], inputSeq);
}

const toCoordinator = { family: "load", role: "order", target: "world", ...coordinator.action } as const;

const agentsField = numberField("agents", "Agents", [0, 2, AGENTS_MAX], { whole: true });

/** For the actions that set a number of agents. */
function settingCount(name: "poisoned" | "stragglers") {
  type Count = { readonly agents: number };
  return {
    whySkipped: (world: Affected, { agents }: Count) =>
      whyTooMany(name, agents, world.parameters) ?? toCoordinator.whySkipped(world),
    apply(world: Affected, { agents }: Count, inputSeq: number): void {
      if (whyTooMany(name, agents, world.parameters) === undefined)
        configure(world, { [name]: agents }, inputSeq);
    },
  };
}

/** For the actions that single out one agent. */
function settingAttack(attacks: 0 | 1) {
  type Aimed = { readonly target: string };
  const isAgent = (target: string): boolean => /^agent_\d+$/.test(target);
  return {
    ...toCoordinator,
    target: "agent",
    fields: [],
    samples: [],
    whyMalformed: ({ target }: Aimed) =>
      isAgent(target) ? undefined : `${target} is not an agent; write a name like agent_03`,
    whyRefused: ({ nodes }: Affected, { target }: Aimed) =>
      nodes.some(({ names }) => names.has(target)) ? undefined : `${target} is not running`,
    apply(world: Affected, { target }: Aimed, inputSeq: number): void {
      configure(world, { [target]: attacks }, inputSeq);
    },
  } as const;
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toCoordinator,
    kind: "set_aggregator",
    title: "Change the aggregation rule",
    what: "The coordinator combines the updates by this rule from the open round on.",
    fields: [choiceField("rule", "Rule", AGGREGATORS)],
    phrases: [{ words: "aggregate by {rule}" }],
    apply: (world, { rule }, inputSeq) => configure(world, { aggregator: rule }, inputSeq),
    narration: { en: ({ rule }, who) => `${who} changed the aggregation rule to ${rule}` },
  }),
  defineAction({
    ...toCoordinator,
    kind: "poison_updates",
    title: "Poison updates",
    what: "The first so many agents send scaled, sign-flipped updates; 0 ends the attack.",
    fault: ({ target, agents }) =>
      agents === 0
        ? undefined
        : {
            mark: `${pluralize(agents, "agent")} poisoned`,
            cure: "End the poisoning",
            cureAction: { kind: "poison_updates", target, agents: 0 },
          },
    fields: [agentsField],
    phrases: [{ words: "poison the updates of {agents} agents" }],
    ...settingCount("poisoned"),
    narration: { en: ({ agents }, who) => `${who} set the number of poisoned agents to ${agents}` },
  }),
  defineAction({
    ...toCoordinator,
    kind: "delay_updates",
    title: "Delay updates",
    what: "The last so many agents become stragglers, and miss most deadlines.",
    fault: ({ target, agents }) =>
      agents === 0
        ? undefined
        : {
            mark: pluralize(agents, "straggler"),
            cure: "End the delays",
            cureAction: { kind: "delay_updates", target, agents: 0 },
          },
    fields: [agentsField],
    phrases: [{ words: "delay the updates of {agents} agents" }],
    ...settingCount("stragglers"),
    narration: { en: ({ agents }, who) => `${who} set the number of stragglers to ${agents}` },
  }),
  defineAction({
    ...toCoordinator,
    kind: "drop_updates",
    title: "Drop updates",
    what: "In each round, each agent drops out with this probability.",
    fault: ({ target, percent }) =>
      percent === 0
        ? undefined
        : {
            mark: `${percent}% dropout`,
            cure: "End the dropout",
            cureAction: { kind: "drop_updates", target, percent: 0 },
          },
    fields: [numberField("percent", "Dropout", [0, 30, 100], { unit: "%" })],
    phrases: [{ words: "set the dropout to {percent}%" }],
    apply: (world, { percent }, inputSeq) => configure(world, { dropoutPercent: percent }, inputSeq),
    narration: { en: ({ percent }, who) => `${who} set the dropout to ${percent}%` },
  }),
  defineAction({
    ...settingAttack(1),
    kind: "poison_client",
    title: "Poison one client",
    what: "The agent sends scaled, sign-flipped updates.",
    fault: ({ target }) => ({
      mark: "poisoned",
      cure: `Stop poisoning ${target}`,
      cureAction: { kind: "restore_client", target },
    }),
    phrases: [{ words: "poison client {target}" }],
    narration: { en: (_, who, target) => `${who} poisoned the updates of ${target}` },
  }),
  defineAction({
    ...settingAttack(0),
    kind: "restore_client",
    title: "Make one client honest",
    what: "The agent sends its real updates again.",
    phrases: [{ words: "stop poisoning client {target}" }],
    narration: { en: (_, who, target) => `${who} stopped poisoning the updates of ${target}` },
  }),
];
