/** Validates the options `agent` and `agents` of `defineFeature`, and builds a team from the kinds of agent in `agents`. */

import { formatTerm, type Term } from "#beam/kernel/index.ts";
import type { ParameterSpec, Parameters } from "#beam/world/scenario.ts";
import {
  agentName,
  type DeclaredResult,
  indexOfAgent,
  kindAt,
  type Link,
  type OwnTeam,
  type OwnTeamIn,
  restoreOwnParameters,
  type Topology,
} from "#mabeam/platform/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { AgentOptions, PartOptions, ResultFacts } from "../feature-options.ts";
import { behaviourField } from "./agent-states.ts";
import { noSuch } from "./on-platform.ts";
import { entriesOf, requireTypes } from "./options.ts";

const HOOKS = ["init", "onStart", "step", "onMessage", "onVote"];
const OPTIONS = ["state", "everyMs", "actions", ...HOOKS];
const TRAINING_HOOKS = ["mayTrain", "afterTask"];
const VIEWS = ["fields", "formatMessage"];

/**
 * Agents in a team of your own.
 * @limit Your code
 */
const TEAM_SIZE_MAX = 200;
const EVERY_MS = { min: 10, max: 3_600_000 } as const;
/** The number of agents in a team that has one kind and gives no `count`. */
const DEFAULT_COUNT = 10;

export type Behaviour = AgentOptions<Term>;

function checkShared(where: string, behaviour: Behaviour): void {
  requireTypes(where, behaviour, "function", [...HOOKS, ...TRAINING_HOOKS, ...VIEWS]);
  const { everyMs = EVERY_MS.min, state, init, step } = behaviour;
  if (!(typeof everyMs === "number" && everyMs >= EVERY_MS.min && everyMs <= EVERY_MS.max))
    throw new Error(
      `${where}: everyMs must be a number from ${EVERY_MS.min} to ${EVERY_MS.max}; got ${everyMs}`,
    );
  if (behaviour.everyMs !== undefined && step === undefined)
    throw new Error(`${where}: everyMs is the interval of step, so it needs that function`);
  if (state !== undefined && init !== undefined)
    throw new Error(`${where}: state and init both give the first state; keep one of them`);
  if (typeof state === "function") throw new Error(`${where}: state must be data; to compute it, use init`);
}

/** Validates the option `agent`: a behaviour that is added to the built-in learning agents. */
export function checkBehaviour(where: string, behaviour: Behaviour): void {
  const [misplaced] = ["count", ...VIEWS].filter((name) => Object.hasOwn(behaviour ?? {}, name));
  if (misplaced !== undefined)
    throw new Error(`${where}: ${misplaced} is for a team of your own; write agents: { name: behaviour }`);
  refuseUnknown(where, behaviour, [...OPTIONS, ...TRAINING_HOOKS, "keep", "only"]);
  checkShared(where, behaviour);
  const { keep = "live", only = [] } = behaviour;
  if (keep !== "live" && keep !== "checkpoint")
    throw new Error(`${where}: keep must be "live" or "checkpoint"`);
  if (
    typeof only !== "function" &&
    !(Array.isArray(only) && only.every((name) => /^agent_\d{2,}$/.test(name)))
  )
    throw new Error(`${where}: only must be a function, or a list of names such as "agent_01"`);
}

function checkKind(where: string, behaviour: Behaviour, parameters: readonly ParameterSpec[]): void {
  const [misplaced] = ["network", "results"].filter((name) => Object.hasOwn(behaviour ?? {}, name));
  if (misplaced !== undefined)
    throw new Error(
      `${where}: ${misplaced} belongs to the whole team; give it to defineFeature, beside agents`,
    );
  refuseUnknown(where, behaviour, [...OPTIONS, ...VIEWS, "count"]);
  checkShared(where, behaviour);
  const { count = 1 } = behaviour;
  if (typeof count !== "string" && !(Number.isInteger(count) && count >= 0))
    throw new Error(`${where}: count must be a whole number, or the name of a parameter; got ${count}`);
  if (typeof count === "string" && !parameters.some(({ name }) => name === count))
    throw new Error(`${where}: count names "${count}", which is not among the feature's parameters`);
}

/**
 * Validates the options `agents`, `network` and `results`, and returns a function that builds the team from a run's parameters. That function throws for an
 * invalid size or network.
 */
export function teamOf(
  where: string,
  feature: string,
  { agents, network, results }: TeamOptions & { readonly agents: Readonly<Record<string, Behaviour>> },
  parameters: readonly ParameterSpec[],
): OwnTeamIn {
  const kinds = entriesOf(where, agents);
  if (kinds.length === 0 || kinds.some(([, behaviour]) => typeof behaviour !== "object") || "state" in agents)
    throw new Error(`${where} must name each kind of agent, as in agents: { trader: behaviour }`);
  for (const [name, behaviour] of kinds) {
    if (!/^\p{L}[\p{L}\p{N}_.-]{0,59}$/u.test(name))
      throw new Error(`${where}: "${name}" must be a word of up to 60 letters, digits and _`);
    checkKind(`${where}: ${name}`, behaviour, parameters);
  }
  checkResults(results);
  const teamIn: OwnTeamIn = (given) => {
    const own = restoreOwnParameters(given);
    const values = Object.fromEntries(parameters.map(({ name, initial }) => [name, own[name] ?? initial]));
    const counted = kinds.map(
      ([name, { count = kinds.length === 1 ? DEFAULT_COUNT : 1, fields, formatMessage, step }]) => {
        const value = typeof count === "number" ? count : values[count];
        if (typeof value === "number" && Number.isInteger(value) && value >= 0)
          return { name, count: value, hasStep: step !== undefined, fields, formatMessage };
        throw new Error(
          `${count} is the number of agents of the kind ${name}, so it must be a whole number; got ${value}`,
        );
      },
    );
    const size = counted.reduce((sum, { count }) => sum + count, 0);
    if (size < 1 || size > TEAM_SIZE_MAX)
      throw new Error(`a team has 1 to ${TEAM_SIZE_MAX} agents; this one would have ${size}`);
    return {
      feature,
      stateField: behaviourField(feature),
      kinds: counted,
      topology: network === undefined ? undefined : readTopology(network, size, values),
      results: bindResults(results, { kinds: counted }, values),
    };
  };
  teamIn({});
  return teamIn;
}

// Validates the options `network` and `results` of `defineFeature`, which belong to a team of the user's own agents.

/**
 * Results that a team of your own declares.
 * @limit Your code
 */
const RESULTS_MAX = 12;
const QUOTED_LENGTH_MAX = 60;

export type TeamOptions = Pick<PartOptions<Term>, "network" | "results">;

function quote(value: unknown): string {
  const text =
    typeof value === "string" || Array.isArray(value) ? JSON.stringify(value) : formatTerm(value as Term);
  return text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text;
}

function readLink(pair: unknown, size: number): Link {
  if (!Array.isArray(pair) || pair.length !== 2)
    throw new Error(`network: each link is a pair of agents; got ${quote(pair)}`);
  const [a, b] = pair.map((end) => {
    const isName = typeof end === "string" && agentName(indexOfAgent(end)) === end;
    const index = isName ? indexOfAgent(end) : end;
    if (Number.isInteger(index) && index >= 0 && index < size) return index as number;
    throw new Error(
      `network: a pair has ${quote(end)}, which is no agent; the agents are ${agentName(0)} to ${agentName(size - 1)}, or 0 to ${size - 1} by index`,
    );
  }) as [number, number];
  if (a === b) throw new Error(`network: a pair links ${agentName(a)} to itself`);
  return [a, b];
}

function readDegree(given: unknown, size: number, values: Parameters): number {
  const isName = typeof given === "string";
  if (isName && !Object.hasOwn(values, given))
    throw new Error(`network: the degree names ${quote(given)}, which is not among the parameters`);
  const degree = isName ? values[given] : given;
  if (typeof degree === "number" && Number.isInteger(degree) && degree >= 0 && degree < size) return degree;
  throw new Error(
    `network: the degree must be a whole number from 0 to ${size - 1}, because each agent has only ${size - 1} others; ${isName ? `the parameter ${given} is` : "got"} ${quote(degree)}`,
  );
}

/** The network of a team of this size. `values` are the feature's parameters in this run. It throws for an impossible network. */
function readTopology(network: unknown, size: number, values: Parameters): Topology {
  if (network === "ring" || network === "grid") return { shape: network };
  if (Array.isArray(network) && network[0] !== "random")
    return { shape: "pairs", links: network.map((pair) => readLink(pair, size)) };
  if (typeof network === "object" && Object.keys(network ?? {}).join() === "random")
    return { shape: "random", degree: readDegree((network as { random: unknown }).random, size, values) };
  throw new Error(
    `network must be "ring", "grid", { random: degree } or a list of pairs; got ${quote(network)}`,
  );
}

function checkResults(results: TeamOptions["results"]): void {
  const names = entriesOf("results", results).map(([name]) => name);
  const [other] = Object.entries(results ?? {}).find(([, result]) => typeof result !== "function") ?? [];
  if (other !== undefined) throw new Error(`results: ${other} must be a function of the states`);
  const misnamed = names.find((name) => !/^\p{L}[\p{L}\p{N}_]{0,59}\??$/u.test(name));
  if (misnamed !== undefined)
    throw new Error(`results: "${misnamed}" must be a word of up to 60 letters, digits and _`);
  if (names.length > RESULTS_MAX) throw new Error(`results can have at most ${RESULTS_MAX} entries`);
}

/** The results of one run. `values` are the feature's parameters in that run. */
function bindResults(
  results: TeamOptions["results"] = {},
  team: Pick<OwnTeam, "kinds">,
  values: Parameters,
): readonly DeclaredResult[] {
  const kinds = team.kinds.map(({ name }) => name);
  const factsOf = (states: Readonly<Record<string, Term>>, nowUs: number): ResultFacts => ({
    nowUs,
    states<State>(kind: string) {
      if (!kinds.includes(kind)) throw noSuch("states", "kind of agent", kind, kinds);
      const own = Object.entries(states).filter(([name]) => kindAt(team, indexOfAgent(name)).name === kind);
      return Object.fromEntries(own) as Record<string, State>;
    },
    parameter<Value>(name: string) {
      if (!Object.hasOwn(values, name)) throw noSuch("parameter", "parameter", name, Object.keys(values));
      return values[name] as Value;
    },
  });
  return Object.entries(results).map(([name, result]) => ({
    name,
    compute(states, nowUs) {
      const value: unknown = result(states, factsOf(states, nowUs));
      if (value === null || typeof value === "boolean" || Number.isFinite(value))
        return value as number | boolean | null;
      throw new Error(
        `it returned ${quote(value)}; a result is a number, true or false, or null for no value`,
      );
    },
  }));
}
