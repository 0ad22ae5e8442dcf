/**
 * Users' actions on the platform: the agents' lifecycle, and changes of settings.
 *
 * They go to the agent manager of the first running node. The cluster validates them, and reports a refusal as an event.
 */

import type { Action } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  type Affected,
  defineAction,
  type FieldSpec,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { nodeIndexOf } from "#beam/world/faults/targets.ts";
import { CONFIG_REQUESTS, RESET_CONFIG } from "#foundation/config/index.ts";
import { AGENT_MANAGER, type LifecycleRequest, ROSTER } from "../agents/requests.ts";
import { INTEREST_ACTIONS } from "../tuning/processes/actions.ts";
import { FORCE_ACTION } from "../variables/index.ts";
import { DATA_ACTIONS } from "./calls/actions.ts";
import { PROTOCOL_ACTIONS } from "./protocols/actions.ts";
import { REGISTRY_ACTIONS } from "./registry/actions.ts";
import { HANDWRITING_ACTIONS } from "./setup/handwriting-actions.ts";
import { STAGE_ACTIONS } from "./stages/actions.ts";
import { RUN_TESTS } from "./test-suites/action.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    /** `on` and `to` name exactly one node. */
    add_agent: { readonly on?: readonly string[] };
    migrate_agent: { readonly to: readonly string[] };
    start_agent: NoFields;
    stop_agent: NoFields;
    suspend_agent: NoFields;
    resume_agent: NoFields;
    retire_agent: NoFields;
    set_config: { readonly path: string; readonly value: ProposalValue };
    reset_config: NoFields;
  }
}

const manager = requestsTo({ server: AGENT_MANAGER }, "an agent manager");
const settings = requestsTo({ server: AGENT_MANAGER, ...CONFIG_REQUESTS }, "an agent manager");

function request(world: Affected, wanted: LifecycleRequest, inputSeq: number): void {
  manager.send(world, [ROSTER, wanted], inputSeq);
}

const toManager = { family: "process", role: "order", ...manager.action } as const;

function nodeField(name: string, isOptional: boolean): FieldSpec {
  return { name, title: "Node", unit: "", type: { is: "nodes" }, isOptional, initial: ["n3"] };
}

function valueField(name: string, title: string, initial: string | number): FieldSpec {
  return { name, title, unit: "", type: { is: "value" }, isOptional: false, initial };
}

function whyNotOneNode(names: readonly string[] | undefined): string | undefined {
  return names === undefined || names.length === 1 ? undefined : "an agent runs on one node; name only one";
}

function indexOf({ scenario }: Affected, names: readonly string[] | undefined): number | undefined {
  return nodeIndexOf(names?.[0] ?? "", scenario.nodes);
}

type Verb = Exclude<LifecycleRequest["verb"], "add" | "migrate">;

function lifecycleAction(verb: Verb, what: string, endedBy?: Verb): ActionSpec {
  const end = ({ target }: Action): Action => ({ kind: `${endedBy ?? verb}_agent`, target });
  return {
    ...toManager,
    kind: `${verb}_agent`,
    title: `${verb.charAt(0).toUpperCase()}${verb.slice(1)} an agent`,
    what,
    target: "agent",
    fields: [],
    phrases: [{ words: `${verb} {target}` }],
    ...(endedBy && { end }),
    apply: (world, { target }, inputSeq) => request(world, { verb, agent: target }, inputSeq),
    narration: { en: (_, who, target) => `${who} asked to ${verb} ${target}` },
  };
}

export const CLUSTER_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toManager,
    kind: "add_agent",
    title: "Add an agent",
    what: "A new agent joins on the given node, or on the one with the fewest agents.",
    target: "world",
    fields: [nodeField("on", true)],
    phrases: [{ words: "add an agent on {on}" }, { words: "add an agent" }],
    aliases: [{ words: "add agent on {on}" }, { words: "add agent" }],
    whyMalformed: ({ on }) => whyNotOneNode(on),
    apply: (world, { on }, inputSeq) =>
      request(world, { verb: "add", node: indexOf(world, on) ?? null }, inputSeq),
    narration: { en: (_, who) => `${who} asked to add an agent` },
  }),
  lifecycleAction("stop", "The agent saves its state and ends. It is not restarted.", "start"),
  lifecycleAction("start", "A stopped or failed agent starts from its saved state."),
  lifecycleAction("suspend", "The agent stays alive, but neither trains nor votes.", "resume"),
  lifecycleAction("resume", "A suspended agent trains and votes again."),
  lifecycleAction("retire", "The agent is stopped and leaves the team for good."),
  defineAction({
    ...toManager,
    kind: "migrate_agent",
    title: "Migrate an agent",
    what: "The agent stops, and goes on from the same state on another node.",
    target: "agent",
    fields: [nodeField("to", false)],
    phrases: [{ words: "migrate {target} to {to}" }],
    aliases: [{ words: "move {target} to {to}" }],
    whyMalformed: ({ to }) => whyNotOneNode(to),
    apply(world, { target: agent, to }, inputSeq) {
      const node = indexOf(world, to);
      if (node !== undefined) request(world, { verb: "migrate", agent, node }, inputSeq);
    },
    narration: { en: ({ to }, who, target) => `${who} asked to migrate ${target} to ${to.join()}` },
  }),
  defineAction({
    ...toManager,
    kind: "set_config",
    title: "Change a setting",
    what: "The config server validates the value and spreads it. While the server is down, the change is queued.",
    target: "world",
    fields: [valueField("path", "Setting", "agents.task_interval_ms"), valueField("value", "Value", 500)],
    samples: [
      ...[300, 500, 1_000, 0].map((value) => ({ path: "agents.task_interval_ms", value })),
      ...[0, 3].map((value) => ({ path: "agents.trial_every_tasks", value })),
      { path: "validation.interval_ms", value: 2_000 },
    ],
    phrases: [{ words: "configure {path} = {value}" }],
    apply: (world, { path, value }, inputSeq) => settings.send(world, ["set_config", path, value], inputSeq),
    narration: { en: ({ path, value }, who) => `${who} asked to set ${path} to ${value}` },
  }),
  ...STAGE_ACTIONS,
  ...DATA_ACTIONS,
  RUN_TESTS,
  ...REGISTRY_ACTIONS,
  ...PROTOCOL_ACTIONS,
  defineAction({
    ...toManager,
    kind: "reset_config",
    title: "Reset the configuration",
    what: "Every setting returns to the value that the run started with, on all nodes.",
    target: "world",
    fields: [],
    phrases: [{ words: "reset the configuration" }],
    apply: (world, _action, inputSeq) => settings.send(world, [RESET_CONFIG], inputSeq),
    narration: { en: (_, who) => `${who} asked to reset the configuration` },
  }),
  ...HANDWRITING_ACTIONS,
  FORCE_ACTION,
  ...INTEREST_ACTIONS,
];
