/** The coordinators as pages and invariants see them. Reading never changes a run. */

import type { Node, Term } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { processAt } from "#beam/world/process-at.ts";
import { variablesChecker } from "../checkers/index.ts";
import { readVariables } from "../variables/index.ts";
import type { CoordinatorState } from "./coordinator.ts";
import type { Agreed, RoundSettings } from "./protocol.ts";

export interface RoundsReading<V extends Term, S extends RoundSettings> {
  /** Undefined while no Raft server is running. */
  readonly agreed: Agreed<V, S> | undefined;
  /** The node of the active coordinator; null during a failover. */
  readonly coordinator: string | null;
  readonly isStalled: boolean;
}

export function coordinatorOn<V extends Term, A extends Term>(
  node: Node,
  name: string,
): CoordinatorState<V, A> | undefined {
  const process = node.up ? processAt(node, name) : undefined;
  return process && (serverStateOf(process)?.state as CoordinatorState<V, A> | undefined);
}

export function readRounds<V extends Term, S extends RoundSettings = RoundSettings>(
  nodes: readonly Node[],
  name: string,
): RoundsReading<V, S> {
  const running = nodes.flatMap((node) => {
    const state = node.paused ? undefined : coordinatorOn(node, name);
    return state === undefined ? [] : [{ ...state, node: node.name }];
  });
  // A deposed leader that has not heard of it yet is behind.
  const [active] = running.filter(({ log }) => log.isLeader).sort((a, b) => b.log.index - a.log.index);
  return {
    agreed: (readVariables(nodes) as unknown as Record<string, Agreed<V, S> | undefined>)[name],
    coordinator: active?.node ?? null,
    isStalled: nodes.some(({ nowUs }) => nowUs > 0) && running.every(({ isStalled }) => isStalled),
  };
}

interface CoordinatorInvariant<V extends Term, A extends Term, Subject> {
  readonly server: string;
  /** What to check. It is checked once on each node, when its identity changes. */
  readonly pick: (state: CoordinatorState<V, A>) => Subject | null | undefined;
  readonly problem: (subject: Subject, state: CoordinatorState<V, A>, node: Node) => string | undefined;
}

export function coordinatorChecker<V extends Term, A extends Term, Subject>(
  description: Pick<Checker, "id" | "title" | "source">,
  { server, pick, problem }: CoordinatorInvariant<V, A, Subject>,
): Checker {
  return variablesChecker(description, () => {
    const seen = new SmallMap<number, Subject>();
    const look = (node: Node, compared: () => void): string | undefined => {
      const state = coordinatorOn<V, A>(node, server);
      const subject = state && pick(state);
      if (state === undefined || subject == null || subject === seen.get(node.index)) return undefined;
      seen.set(node.index, subject);
      compared();
      return problem(subject, state, node);
    };
    return { memory: [seen], ofServer: { name: server, look } };
  });
}
