/**
 * Records the first state of each of a user's agents, and the newest changes. Samples are a second apart, so they miss the states
 * of a protocol that takes 50 ms. Like the message log, this is written with `ctx.observe` and is no part of the simulated state.
 */

import {
  type Context,
  type Node,
  type ObservationLog,
  readObservations,
  type Term,
} from "#beam/kernel/index.ts";
import { MEMBERS_MAX } from "../roster.ts";
import { indexOfAgent } from "./messages.ts";

/** Changes that each node keeps under each key. */
const CHANGES_KEPT = 80;
const FIRST_CHANGES_KEPT = 24;
const STARTS_KEPT = 8;

interface StateChange {
  readonly agent: string;
  readonly node: number;
  readonly atUs: number;
  readonly before: Term;
  readonly after: Term;
}

/** Changes without a message have their own key, so that a counter in `step` does not evict the states of a finished protocol. */
const [WITH_MESSAGE, QUIET] = [0, 1];
const CHANGES: ObservationLog = {
  name: "agent_state_changes",
  keysKept: 2,
  reduce: (newest, change, atUs) => [
    ...((newest ?? []) as Term[]).slice(1 - CHANGES_KEPT),
    { ...(change as object), atUs },
  ],
};
const FIRST_CHANGES: ObservationLog = {
  name: "agent_first_changes",
  keysKept: 1,
  reduce(summary, change, atUs) {
    const first = (summary ?? []) as Term[];
    return first.length < FIRST_CHANGES_KEPT ? [...first, { ...(change as object), atUs }] : first;
  },
};
const FIRST: ObservationLog = {
  name: "agent_first_states",
  keysKept: MEMBERS_MAX,
  reduce: (first, state, atUs) => first ?? [atUs, state],
};
const STARTS: ObservationLog = {
  name: "agent_starts",
  keysKept: MEMBERS_MAX,
  reduce: (newest, _fact, atUs) => [...((newest ?? []) as number[]).slice(1 - STARTS_KEPT), atUs],
};
const REPLIES: ObservationLog = { name: "agent_replies", keysKept: 1, reduce: () => true };

interface CallbackRecord extends Pick<StateChange, "agent" | "before" | "after"> {
  readonly hasReceived: boolean;
  readonly hasSent: boolean;
}

/** Records what a callback has done. `before` is undefined for `init`. */
export function recordCallback(ctx: Context, record: CallbackRecord): void {
  const { agent, before, after, hasReceived, hasSent } = record;
  if (hasReceived && hasSent) ctx.observe(REPLIES, 0, null);
  if (before === undefined) ctx.observe(FIRST, indexOfAgent(agent), after);
  else if (before !== after) {
    const change = { agent, node: ctx.node, before, after };
    ctx.observe(CHANGES, hasReceived || hasSent ? WITH_MESSAGE : QUIET, change);
    ctx.observe(FIRST_CHANGES, 0, change);
  }
}

export function recordStart(ctx: Context, agent: string): void {
  ctx.observe(STARTS, indexOfAgent(agent), null);
}

/** When and where the newest processes of an agent began, oldest first. */
export function readStarts(
  nodes: readonly Node[],
  agent: string,
): readonly Pick<StateChange, "node" | "atUs">[] {
  return nodes
    .flatMap((node) =>
      readObservations<readonly number[]>([node], STARTS, indexOfAgent(agent))
        .flat()
        .map((atUs) => ({ node: node.index, atUs })),
    )
    .sort((a, b) => a.atUs - b.atUs);
}

/** The state that `init` gave an agent; undefined if it has not begun. */
export function readFirstState(nodes: readonly Node[], agent: string): Term {
  const found = readObservations<readonly [number, Term]>(nodes, FIRST, indexOfAgent(agent));
  return found.toSorted(([a], [b]) => a - b)[0]?.[1];
}

/** Whether an agent got its first state at this time. */
export function hasBegunAt(nodes: readonly Node[], agent: string, us: number): boolean {
  const found = readObservations<readonly [number, Term]>(nodes, FIRST, indexOfAgent(agent));
  return Math.min(...found.map(([atUs]) => atUs)) === us;
}

/** Each node's first changes, which are never evicted. */
export function readFirstChanges(nodes: readonly Node[]): readonly StateChange[] {
  return readObservations<readonly StateChange[]>(nodes, FIRST_CHANGES, 0).flat();
}

/** The changes that are kept, oldest first, and whether they are all that there have been. */
export function readStateChanges(nodes: readonly Node[]): {
  readonly changes: readonly StateChange[];
  readonly isComplete: boolean;
} {
  const lists = [WITH_MESSAGE, QUIET].flatMap((key) =>
    readObservations<readonly StateChange[]>(nodes, CHANGES, key),
  );
  return {
    changes: lists.flat().sort((a, b) => a.atUs - b.atUs),
    isComplete: lists.every(({ length }) => length < CHANGES_KEPT),
  };
}

/** Whether an agent has answered or forwarded a message, as the agents of a protocol do. */
export function hasReplied(nodes: readonly Node[]): boolean {
  return readObservations(nodes, REPLIES, 0).length > 0;
}
