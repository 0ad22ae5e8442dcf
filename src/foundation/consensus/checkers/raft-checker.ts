/**
 * What the Raft checkers share: they compare the protocol state of one server before and after an event.
 */

import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import type { Memory } from "#beam/world/checkers/memory/memory.ts";
import { watchChanges } from "#beam/world/checkers/watch.ts";
import { joinConsensusChanges, type RaftChange } from "./consensus-changes.ts";

/** Checks one change. Returns the violation, or undefined. */
export type Inspect = (change: RaftChange, compared: () => void) => string | undefined;

/** A function that checks changes, and the state that it keeps. */
export interface Remembering {
  readonly memory: readonly Memory[];
  readonly inspect: Inspect;
  /** If set, a change counts as checked only when `inspect` calls `compared`. Otherwise every change counts. */
  readonly countsItself?: true;
}

interface Description extends Pick<Checker, "id" | "title" | "source"> {
  /** The `CHANGE` bits to which the checker subscribes. */
  readonly changeBits: number;
  /** Whether the invariant applies to this change. Until it does, the checker is "not applicable". */
  readonly appliesTo?: (change: RaftChange) => boolean;
}

/** Builds a Raft checker from its description and a factory for its stateful inspection. */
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

/** A stateless checker that compares the states before and after a change. */
export function raftComparison(description: Description, inspect: Inspect): Checker {
  return raftChecker(description, () => ({ memory: [], inspect }));
}
