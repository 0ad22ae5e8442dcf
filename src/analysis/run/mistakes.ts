/** The mistakes in a user's options that runs have shown, such as a span that is never emitted. */

import type { World } from "#beam/world/world.ts";

export interface WithMistakes {
  /** Absent if the scenario looks for none, or the run was stopped before its end. */
  readonly mistakes?: readonly string[];
}

export function readMistakes({ scenario, nodes }: World, isStopped: boolean): WithMistakes {
  return isStopped || scenario.mistakes === undefined ? {} : { mistakes: scenario.mistakes(nodes) };
}

/** Those of the first run, if every run has some. A single run proves none, because its faults or values may have kept some code from running. */
export function findCommonMistakes(outcomes: readonly (WithMistakes | null)[]): readonly string[] {
  const found = outcomes.map((one) => one?.mistakes).filter((one) => one !== undefined);
  return found.every(({ length }) => length > 0) ? (found[0] ?? []) : [];
}
