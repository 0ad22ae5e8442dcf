/**
 * Base for service checkers: reads a view of a named server on each node whenever its state changes.
 *
 * The invariants themselves are pure functions (`…ViolationOf`) in each service's module.
 */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import type { Memory } from "#beam/world/checkers/memory/memory.ts";
import { type Changes, type LookAgain, sharedReaders } from "#beam/world/checkers/shared-reader.ts";
import { watchChanges } from "#beam/world/checkers/watch.ts";

/** A server that has changed, started (no `before`) or exited (no `after`). */
export interface ServiceChange<V> {
  readonly node: Node;
  readonly before: V | undefined;
  readonly after: V | undefined;
  /** Whether both views are of one process. */
  readonly isSameServer: boolean;
}

interface SeenServer<V> {
  readonly pid: Pid | undefined;
  /** The whole process state. Comparing it by identity is the cheapest test for "no change". */
  readonly outer: unknown;
  readonly view: V | undefined;
}

export type JoinChanges<V> = (world: WorldView) => Changes<ServiceChange<V>>;

/** Detects changes of the servers with this name, once for all checkers of a world. `read` returns `last` for "no change". */
export function serviceChanges<V>(
  name: string,
  read: (process: Process, last: V | undefined) => V | undefined,
): JoinChanges<V> {
  const lookAgain: LookAgain<SeenServer<V>, ServiceChange<V>> = (node, last) => {
    const { ran } = node;
    const hasRun = ran?.name === name && node.find(ran.pid) === ran;
    const pid = hasRun ? ran.pid : node.names.get(name);
    const isSameServer = pid === last?.pid;
    if (isSameServer && !hasRun) return undefined;
    const process = pid === undefined ? undefined : node.find(pid);
    if (isSameServer && process?.state === last?.outer) return undefined;
    const view = process === undefined ? undefined : read(process, last?.view);
    if (isSameServer && view === last?.view) return undefined;
    const change = { node, before: last?.view, after: view, isSameServer };
    return { seen: { pid, outer: process?.state, view }, change };
  };
  return sharedReaders(lookAgain, { server: name, orDirty: true });
}

/** A function that checks changes, and the state that it keeps. */
export interface ServiceInspection<V> {
  readonly memory: readonly Memory[];
  readonly inspect: (change: ServiceChange<V>) => string | undefined;
}

interface ServiceDescription<V> extends Pick<Checker, "id" | "title" | "source"> {
  /** Whether the invariant applies to this server. Until it does, the checker is "not applicable". Default: any running server. */
  readonly appliesTo?: (view: V, node: Node) => boolean;
}

/** Builds a checker from its description and a factory for its stateful inspection. */
export function serviceChecker<V>(
  { appliesTo = () => true, ...description }: ServiceDescription<V>,
  join: JoinChanges<V>,
  open: (world: WorldView) => ServiceInspection<V>,
): Checker {
  return {
    ...description,
    create(world) {
      const changes = join(world);
      const { memory, inspect } = open(world);
      return watchChanges(changes, 1, {
        memory,
        look: inspect,
        comparer: changes,
        appliesTo: ({ after, node }) => after !== undefined && appliesTo(after, node),
      });
    },
  };
}

/** A stateless checker that compares consecutive views of one server. */
export function serverRule<V>(
  description: ServiceDescription<V>,
  join: JoinChanges<V>,
  violationOf: (before: V, after: V) => string | undefined,
): Checker {
  return serviceChecker(description, join, () => ({
    memory: [],
    inspect: ({ before, after, isSameServer }) =>
      isSameServer && before !== undefined && after !== undefined ? violationOf(before, after) : undefined,
  }));
}

/** A node's local clock reading at the true time of an event on another node. */
export function localTimeAt(node: Node, trueUs: number): number {
  return node.localUs(Math.max(0, trueUs - node.nowUs));
}

/** The views of those nodes that have one. `flatMap` would take ten times as long. */
export function viewsOf<V>(nodes: readonly Node[], viewOf: (node: Node) => V | undefined): V[] {
  return nodes.map(viewOf).filter((view) => view !== undefined);
}
