/** Validates the options `network` and `results` of `defineFeature`, which belong to a team of the user's own agents. */

import { formatTerm, type Term } from "../../engine/kernel/index.ts";
import type { Parameters } from "../../engine/world/scenario.ts";
import {
  agentName,
  type DeclaredResult,
  indexOfAgent,
  kindAt,
  type Link,
  type OwnTeam,
  type Topology,
} from "../../platform/cluster/index.ts";
import type { PartOptions, ResultFacts } from "../feature-options.ts";
import { noSuch } from "./on-platform.ts";
import { entriesOf } from "./options.ts";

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
export function readTopology(network: unknown, size: number, values: Parameters): Topology {
  if (network === "ring" || network === "grid") return { shape: network };
  if (Array.isArray(network) && network[0] !== "random")
    return { shape: "pairs", links: network.map((pair) => readLink(pair, size)) };
  if (typeof network === "object" && Object.keys(network ?? {}).join() === "random")
    return { shape: "random", degree: readDegree((network as { random: unknown }).random, size, values) };
  throw new Error(
    `network must be "ring", "grid", { random: degree } or a list of pairs; got ${quote(network)}`,
  );
}

export function checkResults(results: TeamOptions["results"]): void {
  const names = entriesOf("results", results).map(([name]) => name);
  const [other] = Object.entries(results ?? {}).find(([, result]) => typeof result !== "function") ?? [];
  if (other !== undefined) throw new Error(`results: ${other} must be a function of the states`);
  const misnamed = names.find((name) => !/^\p{L}[\p{L}\p{N}_]{0,59}\??$/u.test(name));
  if (misnamed !== undefined)
    throw new Error(`results: "${misnamed}" must be a word of up to 60 letters, digits and _`);
  if (names.length > RESULTS_MAX) throw new Error(`results can have at most ${RESULTS_MAX} entries`);
}

/** The results of one run. `values` are the feature's parameters in that run. */
export function bindResults(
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
