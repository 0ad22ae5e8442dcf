/** A team of a user's own agents, which replaces the learning one. Its agents have kinds, and never train. */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { defineHook } from "#foundation/hooks/index.ts";

/** What pages and exports show of an agent's state, by name. */
export type Fields = Readonly<Record<string, number | string | boolean>>;

export interface AgentKind {
  readonly name: string;
  readonly count: number;
  /** Whether it has a `step`. Without one, it acts only on messages and timers. */
  readonly hasStep?: boolean;
  /** The user's functions that format a state and a message for display. They run outside the simulation, so they cannot change a run. */
  readonly fields?: ((state: Term) => Readonly<Record<string, Term>>) | undefined;
  readonly formatMessage?: ((message: Term) => string) | undefined;
}

/** Two agents that are neighbours, by their indexes. */
export type Link = readonly [number, number];

/** The option `network`, validated for the team's size. */
export type Topology =
  | { readonly shape: "ring" }
  | { readonly shape: "grid" }
  | { readonly shape: "random"; readonly degree: number }
  | { readonly shape: "pairs"; readonly links: readonly Link[] };

/** An entry of the option `results`. */
export interface DeclaredResult {
  readonly name: string;
  /** Calls the user's function with the agents' states by name. It throws if that fails, or returns anything else. */
  readonly compute: (states: Readonly<Record<string, Term>>, nowUs: number) => number | boolean | null;
}

export interface OwnTeam {
  /** The id of the feature that defines it. */
  readonly feature: string;
  /** The field of a checkpoint that holds the user's state. */
  readonly stateField: string;
  /** The kinds of agent. The agents are numbered in this order. */
  readonly kinds: readonly AgentKind[];
  readonly topology: Topology | undefined;
  readonly results: readonly DeclaredResult[];
}

/** Builds the team for a run with these parameters. */
export type OwnTeamIn = (parameters: Parameters) => OwnTeam;

export const OWN_TEAM = defineHook<OwnTeam>("own_team");

/** Present if the team has a service or objectives to tune for. Only then does `tuning=off` refuse its proposals; in another model, votes are part of the model. */
export const TEAM_TUNES = defineHook<true>("team_tunes");

/** The reason that is recorded for a vote whose callback gave none. */
export const NO_REASON = "gave no reason";

/** The run's user-defined team; undefined if it has the built-in learning agents. Takes a process's context, or any node. */
export function ownTeamOf(where: Pick<Context, "code"> | undefined): OwnTeam | undefined {
  return where && OWN_TEAM.valuesIn(where)[0];
}

export function sizeOf({ kinds }: OwnTeam): number {
  return kinds.reduce((sum, { count }) => sum + count, 0);
}

/** The kind of the agent with this index in the roster. An agent that is added later is of the most numerous kind. */
export function kindAt({ kinds }: Pick<OwnTeam, "kinds">, index: number): AgentKind {
  let end = 0;
  for (const kind of kinds) {
    end += kind.count;
    if (index < end) return kind;
  }
  return kinds.reduce((largest, kind) => (kind.count > largest.count ? kind : largest));
}
