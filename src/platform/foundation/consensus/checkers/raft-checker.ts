/**
 * What the Raft checkers share: they compare the protocol state of one server before and after an event.
 */

import type { Checker, WorldView } from "../../../../engine/world/checkers/checker.ts";
import type { Memory } from "../../../../engine/world/checkers/memory/memory.ts";
import { watchChanges } from "../../../../engine/world/checkers/watch.ts";
import { joinConsensusChanges, type RaftChange } from "./consensus-changes.ts";

/** Looks at one change: what is wrong, or undefined. */
export type Inspect = (change: RaftChange, compared: () => void) => string | undefined;

/** An inspection and everything it remembers. */
export interface Remembering {
  readonly memory: readonly Memory[];
  readonly inspect: Inspect;
  /** It calls `compared` when a change gives it something to compare; otherwise every one counts. */
  readonly countsItself?: true;
}

interface Description extends Pick<Checker, "id" | "title" | "source"> {
  /** The `CHANGE` that it is told of. */
  readonly changeBits: number;
  /** Whether a change has what the invariant is about; until then it is not applicable. */
  readonly appliesTo?: (change: RaftChange) => boolean;
}

/** A checker of consensus servers, from its description and a function that makes its inspection with a memory of its own. */
export function raftChecker(
  { changeBits, appliesTo, ...description }: Description,
  open: (world: WorldView) => Remembering,
): Checker {
  return {
    ...description,
    create(world) {
      const changes = joinConsensusChanges(world);
      const { memory, inspect, countsItself } = open(world);
      return watchChanges(changes, changeBits, {
        memory,
        look: inspect,
        appliesTo,
        comparer: countsItself ? undefined : changes,
      });
    },
  };
}

/** A checker that remembers nothing: it compares before and after. */
export function raftComparison(description: Description, inspect: Inspect): Checker {
  return raftChecker(description, () => ({ memory: [], inspect }));
}
