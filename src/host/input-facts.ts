/** Run data for the fault panel: skipped inputs, and the variables that can be proposed. */

import type { Run } from "../analysis/run/run.ts";
import { actionsOf } from "../engine/world/faults/core-actions.ts";
import { describeAction } from "../engine/world/input.ts";

/** The page lists this many past inputs, so it needs no more skipped ones. */
const SKIPPED_MAX = 100;

export interface SkippedRow {
  /** Index among the user's inputs. */
  readonly index: number;
  readonly atUs: number;
  readonly text: string;
  readonly reason: string;
}

export interface VariableSuggestion {
  readonly name: string;
  readonly example: number | string | boolean;
}

/** Absent from the first render of a visit, which takes no inputs. */
export interface InputFacts {
  /** The newest of the user's inputs that had no effect, oldest first. */
  readonly skipped?: readonly SkippedRow[];
  readonly skippedCount?: number;
  /** The actions that the scenario supports. */
  readonly actionKinds?: readonly string[];
  readonly variables?: readonly VariableSuggestion[];
}

export function inputFacts({ world: { scenario, actions }, skipped }: Run): InputFacts {
  const scripted = scenario.script?.length ?? 0;
  const own = skipped.filter(({ number }) => number > scripted);
  return {
    skipped: own.slice(-SKIPPED_MAX).map(({ number, atUs, action, reason }) => ({
      index: number - scripted - 1,
      atUs,
      text: describeAction(action, actions),
      reason,
    })),
    skippedCount: own.length,
    actionKinds: actionsOf(scenario).kinds,
    variables: (scenario.variables ?? []).map(({ name, example }) => ({ name, example })),
  };
}
