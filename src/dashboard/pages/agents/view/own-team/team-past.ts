/** The states that a user's agents have had between the samples, as fields. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Node, Term } from "#beam/kernel/index.ts";
import {
  type Fields,
  formatState,
  type OwnTeam,
  ownTeamOf,
  readFirstChanges,
  readFirstState,
  readStateChanges,
} from "#mabeam/platform/index.ts";
import type { OwnRow } from "./assigns.ts";

interface FieldChange {
  readonly agent: string;
  readonly node: number;
  readonly atUs: number;
  readonly before: Fields;
  readonly after: Fields;
}

export interface TeamPast {
  /** By agent, the fields of the state that `init` gave it. */
  readonly first: ReadonlyMap<string, Fields>;
  /** The newest changes, oldest first. They are formatted at the first use, because most models need none. */
  readonly changes: readonly FieldChange[];
  /** The states after the run's first changes, which stay known. */
  readonly listEarlyStates: () => readonly Pick<FieldChange, "atUs" | "after">[];
  /** Whether `changes` has every change since the start. */
  readonly isComplete: boolean;
}

/** The agents now and before, from which each picture is read. */
export interface Team {
  readonly rows: readonly OwnRow[];
  readonly past: TeamPast;
}

/** Formatting runs the user's `fields`, so it is done once for each state of an agent. */
const formatterOf = memoizeByObject((team: OwnTeam) => {
  const fieldsByAgent = memoizeByObject((_state: object) => new Map<string, Fields>());
  return (agent: string, state: Term): Fields => {
    const known = typeof state === "object" && state !== null ? fieldsByAgent(state) : undefined;
    const fields = known?.get(agent) ?? formatState(team, agent, state);
    known?.set(agent, fields);
    return fields;
  };
});

export function readTeamPast(nodes: readonly Node[], rows: readonly OwnRow[]): TeamPast {
  const format = formatterOf(ownTeamOf(nodes[0]) as OwnTeam);
  const { changes, isComplete } = readStateChanges(nodes);
  const first = rows.flatMap(({ agent }) => {
    const state = readFirstState(nodes, agent);
    return state === undefined ? [] : [[agent, format(agent, state)] as const];
  });
  let formatted: readonly FieldChange[] | undefined;
  return {
    first: new Map(first),
    isComplete,
    listEarlyStates: () =>
      readFirstChanges(nodes).map(({ agent, atUs, after }) => ({ atUs, after: format(agent, after) })),
    get changes() {
      formatted ??= changes.map((one) => ({
        ...one,
        before: format(one.agent, one.before),
        after: format(one.agent, one.after),
      }));
      return formatted;
    },
  };
}
