/** Base for the checkers of variables: a description, private state, and a callback for each change. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import type { Memory } from "#beam/world/checkers/memory/memory.ts";
import { turnsOf } from "#beam/world/checkers/turns.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { type AgentVersions, joinAgentChanges } from "./agents-at.ts";
import { joinMachineChanges, type MachineChange } from "./machine-changes.ts";

/** A checker's callbacks, each returning a violation or undefined, and the state that they keep. */
export interface Inspection {
  readonly memory: readonly Memory[];
  /** The variables of the node's server have changed. */
  readonly ofChange?: (change: MachineChange, node: Node) => string | undefined;
  /** An agent has other versions, or has run since a variable or proposal changed. */
  readonly ofAgent?: (agent: AgentVersions) => string | undefined;
  /** The server of this name has run in a node. Calls `compared` when there was something to compare. */
  readonly ofServer?: {
    readonly name: string;
    readonly look: (node: Node, compared: () => void) => string | undefined;
    /** As `appliesTo` of the description, for an invariant about this server. */
    readonly appliesTo?: ((node: Node) => boolean) | undefined;
  };
}

interface Description extends Pick<Checker, "id" | "title" | "source"> {
  /** Whether the invariant applies to this change. Until it does, the checker is "not applicable". */
  readonly appliesTo?: (change: MachineChange) => boolean;
}

/** Builds a checker from its description and a factory for its stateful inspection. */
export function variablesChecker(
  { appliesTo, ...description }: Description,
  open: (world: WorldView) => Inspection,
): Checker {
  return {
    ...description,
    create(world) {
      const changes = joinMachineChanges(world);
      const { memory, ofChange, ofAgent, ofServer } = open(world);
      const agents = ofAgent === undefined ? undefined : joinAgentChanges(world);
      const turns = ofServer === undefined ? undefined : turnsOf(ofServer.name)(world);
      const readers = [changes, agents, turns].filter((reader) => reader !== undefined);
      return watch({
        memory: [...readers, ...memory],
        subscriptions: readers.map(({ subscription }) => subscription),
        blame: (node) => node.currentSeq,
        appliesTo:
          appliesTo === undefined
            ? ofServer?.appliesTo
            : () => changes.change !== undefined && appliesTo(changes.change),
        look(node, compared) {
          const change = changes.change;
          if (change !== undefined && ofChange !== undefined) {
            compared();
            if (change.variables.length > 0 || change.proposals.length > 0) agents?.recheck();
            const text = ofChange(change, node);
            if (text !== undefined) return text;
          }
          const moved = agents?.change;
          if (moved !== undefined && ofAgent !== undefined) {
            const text = ofAgent(moved);
            if (text !== undefined) return text;
          }
          return node.up && turns?.change === true ? ofServer?.look(node, compared) : undefined;
        },
      });
    },
  };
}

/** The first complaint about one of the items. */
export function firstProblem<T>(
  items: readonly T[],
  problemWith: (item: T) => string | undefined,
): string | undefined {
  for (const item of items) {
    const problem = problemWith(item);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
