/** What named users and the forger can do. Parsers load this file for every scenario, so it imports only names of the model. */

import type { ProposalValue } from "#beam/world/faults/action.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  type FieldSpec,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { readSetting } from "#beam/world/faults/settings.ts";
import { unknownName } from "#beam/world/faults/unknown-name.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import {
  ADMIN,
  AGENT_VERBS,
  type Change,
  CONSOLE,
  type ConsoleRequest,
  FORGE_UPDATES,
  FORGER,
  ROLES,
  type Role,
  USERS,
  WAIT_MAX_US,
} from "./model/names.ts";

type Attack = { readonly value: ProposalValue; readonly also?: readonly string[] };

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    forge_votes: Attack;
    tamper_votes: Attack;
    forge_updates: NoFields;
    set_signatures: { readonly state: "on" | "off" };
    propose_as: { readonly user: string; readonly value: ProposalValue };
    manage_agent_as: { readonly user: string; readonly verb: (typeof AGENT_VERBS)[number] };
    grant_role: { readonly principal: ProposalValue; readonly role: Role };
  }
}

const NOUN = "a security console";
const destination = { server: CONSOLE, patienceUs: WAIT_MAX_US + 1_000_000 };
const ownRequests = requestsTo(destination, NOUN);
/** In the agent manager's stream, so that they keep their order with the requests that name no user. */
const agentOrders = requestsTo({ ...destination, stream: "agent_manager" }, NOUN);

function ask(world: Affected, user: string, request: ConsoleRequest, inputSeq: number): void {
  ("agent" in request ? agentOrders : ownRequests).send(world, [user, request], inputSeq);
}

const toConsole = { family: "process", role: "order", ...ownRequests.action } as const;

const USER = choiceField("user", "User", USERS);
const VALUE: FieldSpec = {
  name: "value",
  title: "Value",
  unit: "",
  type: { is: "value" },
  isOptional: false,
  initial: 0.000_01,
};

function whyNoVariable(
  { variables = [] }: Scenario,
  { target }: { readonly target: string },
): string | undefined {
  const names = variables.map(({ name }) => name);
  return names.includes(target) ? undefined : unknownName("variable", target, names);
}

const ALSO: FieldSpec = {
  ...VALUE,
  name: "also",
  title: "Together with",
  type: { is: "settings" },
  isOptional: true,
  initial: ["batch_size=4"],
};

type Aimed = Attack & { readonly target: string };

function changeOf({ target, value, also = [] }: Aimed): Change {
  const others = also.map(readSetting).filter((setting) => setting !== undefined);
  const change = { variable: target, value };
  return others.length === 0
    ? change
    : { ...change, also: others.map(([variable, other]) => ({ variable, value: other })) };
}

function onVotes(verb: "forge" | "tamper", words: string) {
  const settingsOf = (attack: Aimed) => [changeOf(attack), ...(changeOf(attack).also ?? [])];
  return {
    ...toConsole,
    target: "variable",
    fields: [VALUE, ALSO],
    phrases: [
      { words: `${words} {target} = {value} together with {also}` },
      { words: `${words} {target} = {value}` },
    ],
    whyInvalid: (scenario: Scenario, attack: Aimed) =>
      settingsOf(attack)
        .map(({ variable }) => whyNoVariable(scenario, { target: variable }))
        .find((problem) => problem !== undefined),
    awaitedVariables: (attack: Aimed) => settingsOf(attack).map(({ variable }) => variable),
    apply: (world: Affected, attack: Aimed, inputSeq: number) =>
      ask(world, FORGER, { verb, ...changeOf(attack) }, inputSeq),
    narration: {
      en: (attack: Aimed, who: string) =>
        `${who} had ${FORGER} ${words} ${settingsOf(attack)
          .map(({ variable, value }) => `${variable} = ${value}`)
          .join(" and ")}`,
    },
  } as const;
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...onVotes("forge", "forge votes for"),
    kind: "forge_votes",
    title: "Forge votes",
    what: `The operator ${FORGER} proposes a value, and votes for it in the name of every agent.`,
  }),
  defineAction({
    ...toConsole,
    kind: "set_signatures",
    title: "Signatures",
    what: "Whether the cluster verifies who sent a proposal, vote or order.",
    target: "world",
    fields: [choiceField("state", "Signatures", ["off", "on"])],
    phrases: [{ words: "switch signatures {state}" }],
    apply: (world, { state }, inputSeq) => ask(world, ADMIN, { verb: "set_signatures", state }, inputSeq),
    narration: { en: ({ state }, who) => `${who} switched signatures ${state}` },
  }),
  defineAction({
    ...toConsole,
    kind: "propose_as",
    title: "Propose as a user",
    what: "The proposal is opened if the user's role permits it for this variable.",
    target: "variable",
    fields: [USER, VALUE],
    phrases: [{ words: "have {user} propose {target} = {value}" }],
    whyInvalid: whyNoVariable,
    awaitedVariables: ({ target }) => [target],
    apply: (world, { user, target, value }, inputSeq) =>
      ask(world, user, { verb: "propose", variable: target, value }, inputSeq),
    narration: { en: ({ user, value }, who, target) => `${who} had ${user} propose ${target} = ${value}` },
  }),
  defineAction({
    ...toConsole,
    kind: "manage_agent_as",
    title: "Manage an agent as a user",
    what: "The order is carried out if the user's role permits it.",
    target: "agent",
    fields: [USER, choiceField("verb", "Order", AGENT_VERBS)],
    phrases: [{ words: "have {user} {verb} {target}" }],
    apply: (world, { user, verb, target }, inputSeq) => ask(world, user, { verb, agent: target }, inputSeq),
    narration: { en: ({ user, verb }, who, target) => `${who} had ${user} ${verb} ${target}` },
  }),
  defineAction({
    ...toConsole,
    kind: "grant_role",
    title: "Grant a role",
    what: "Gives a user or an agent a role in place of the one that it has.",
    target: "world",
    fields: [
      { ...VALUE, name: "principal", title: "User or agent", initial: "bob" },
      choiceField("role", "Role", ROLES),
    ],
    phrases: [{ words: "grant {principal} the role {role}" }],
    apply: (world, { principal, role }, inputSeq) =>
      ask(world, ADMIN, { verb: "grant", principal: String(principal), role }, inputSeq),
    narration: { en: ({ principal, role }, who) => `${who} granted ${principal} the role ${role}` },
  }),
  defineAction({
    ...onVotes("tamper", "tamper with votes for"),
    kind: "tamper_votes",
    title: "Tamper with votes",
    what: `The operator ${FORGER} proposes a value, and edits each agent's signed vote on its way, so that it is in favour.`,
  }),
  defineAction({
    ...toConsole,
    kind: "forge_updates",
    title: "Forge updates",
    what: `In the next round of federated learning or AutoML, ${FORGER} answers in the name of every agent, with negated weights.`,
    target: "world",
    fields: [],
    phrases: [{ words: "forge updates" }],
    apply: (world, _action, inputSeq) => ask(world, FORGER, { verb: FORGE_UPDATES }, inputSeq),
    narration: { en: (_action, who) => `${who} had ${FORGER} forge the next round's updates` },
  }),
];
