/** Takes a platform run through a change of width and optimiser and back, for tests of everything that uses agents' models. */

import type { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { readAgentStates } from "#mabeam/platform/index.ts";

/** So narrow and slow a start that a wider network with Adam wins every vote. */
export const NARROW_START = { initialHiddenUnits: 4, learningRate: 0.1, momentum: 0, trialEveryTasks: 0 };

export const WIDEN = { kind: "propose", target: "hidden_units", value: 40, also: ['optimiser="adam"'] };

/** Throws at a refused action and at a violated invariant. */
export function play(run: Run, seconds: number, ...actions: readonly object[]): void {
  for (const action of actions) {
    const given = giveInput(run.world, action as Action);
    if (!given.ok) throw new Error(JSON.stringify(given.error));
  }
  run.advance(run.world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
  if (run.checks.firstViolation !== undefined) throw new Error(JSON.stringify(run.checks.firstViolation));
}

/** The different widths of the running agents' models. */
export function widthsIn(run: Run): readonly number[] {
  return [
    ...new Set([...readAgentStates(run.world.nodes).values()].map(({ learnt }) => learnt.model.shape.hidden)),
  ];
}
