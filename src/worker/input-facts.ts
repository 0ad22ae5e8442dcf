/** Run data for the fault panel: how inputs ended, and the variables that can be proposed. */

import { type InputOutcome, outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { actionsOf } from "#beam/world/faults/core-actions.ts";
import { describeAction } from "#beam/world/input.ts";
import { variablesIn } from "#beam/world/scenario.ts";

/** The page lists this many past inputs, so it needs no more of any kind. */
const ROWS_MAX = 100;

/** An input that is not done. */
export interface InputRow {
  /** Index among the user's inputs. */
  readonly index: number;
  readonly atUs: number;
  readonly text: string;
  /** Empty for a pending one. */
  readonly reason: string;
}

export interface VariableSuggestion {
  readonly name: string;
  readonly example: number | string | boolean;
}

export type CustomAction = Pick<ActionSpec, "kind" | "title" | "what" | "target" | "fields" | "phrases"> & {
  /** Present for a lasting fault: the kind of its cure, which has the same target. */
  readonly cure?: ActionSpec["kind"];
};

/** Absent from the first render of a visit, which takes no inputs. */
export interface InputFacts {
  /** The newest of the user's inputs that had no effect, oldest first. */
  readonly skipped?: readonly InputRow[];
  readonly skippedCount?: number;
  /** Likewise, those that the system declined, and those that it has not answered yet. */
  readonly refused?: readonly InputRow[];
  readonly refusedCount?: number;
  readonly pending?: readonly InputRow[];
  /** The actions that the scenario supports. */
  readonly actionKinds?: readonly string[];
  /** Those that a user's code defines, if any. */
  readonly customActions?: readonly CustomAction[];
  readonly variables?: readonly VariableSuggestion[];
}

export function inputFacts(run: Run): InputFacts {
  const { scenario, actions } = run.world;
  const scripted = scenario.script?.length ?? 0;
  // A drag of a slider sends several values at once. The last one is in force, so the others have not gone wrong.
  const own = outcomesOf(run).filter(
    ({ number }) => number > scripted && !run.reports.about(number)?.isSuperseded,
  );
  const [skipped = [], refused = [], pending = []] = ["skipped", "refused", "pending"].map((wanted) =>
    own.filter((one) => one.status === wanted),
  );
  const rowsOf = (outcomes: readonly InputOutcome[]): InputRow[] =>
    outcomes.slice(-ROWS_MAX).map((one) => ({
      index: one.number - scripted - 1,
      atUs: one.atUs,
      text: describeAction(one.action, actions),
      reason: "reason" in one ? one.reason : "",
    }));
  const customActions = (scenario.actions ?? [])
    .filter(({ family }) => family === "custom")
    .map(({ kind, title, what, target, fields, phrases, end }) => ({
      ...(end && { cure: end({ kind, target: "" } as Action).kind }),
      kind,
      title,
      what,
      target,
      fields,
      phrases,
    }));
  return {
    skipped: rowsOf(skipped),
    skippedCount: skipped.length,
    refused: rowsOf(refused),
    refusedCount: refused.length,
    pending: rowsOf(pending),
    actionKinds: actionsOf(scenario).kinds,
    ...(customActions.length > 0 && { customActions }),
    variables: variablesIn(run.world).map(({ name, example }) => ({ name, example })),
  };
}
