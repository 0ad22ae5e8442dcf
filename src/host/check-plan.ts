/** The worker's check of the inputs that the page wants to schedule: only the worker knows the scenario's names. */

import { INPUT_LIMITS } from "../engine/base/index.ts";
import { whyImpossible } from "../engine/world/impossible-action.ts";
import { describeAction, type InputRecord } from "../engine/world/input.ts";
import { unsupported } from "../engine/world/invalid-action.ts";
import type { World } from "../engine/world/world.ts";

/** An input with the line of the plan that it came from, if it came from one. */
export interface PlannedInput extends InputRecord {
  readonly line?: number;
}

/** Why these inputs are refused; undefined when they can replace those that are still to come. */
export function checkPlan(world: World, coming: readonly PlannedInput[]): string | undefined {
  const given = world.givenInputs();
  const past = given.filter(({ atUs }) => atUs <= world.nowUs).length;
  // Otherwise the run's journal could not be opened again.
  if (past + coming.length > INPUT_LIMITS.inputs)
    return `With the ${past} earlier inputs this exceeds the limit of ${INPUT_LIMITS.inputs.toLocaleString("en")} inputs in a run.`;
  // An impossible input from an old link is skipped at its time; it must not block adding another one.
  const keyOf = ({ atUs, action }: InputRecord): string => `${atUs} ${describeAction(action, world.actions)}`;
  const scheduled = new Set(given.slice(past).map(keyOf));
  for (const input of [...coming].sort((a, b) => (a.line ?? 0) - (b.line ?? 0))) {
    const { line, action } = input;
    if (line === undefined && scheduled.has(keyOf(input))) continue;
    const problem = whyImpossible(world, action);
    if (problem !== undefined)
      return `${line === undefined ? describeAction(action, world.actions) : `line ${line}`}: ${problem}`;
  }
  return undefined;
}

/** The page parses plans with every action of the catalog, so a plan may name one that this world cannot even parse. */
export function checkSupported(
  { scenario, actions }: World,
  coming: readonly PlannedInput[],
): string | undefined {
  const input = coming.find(
    ({ line, action }) => line !== undefined && actions.find(action.kind) === undefined,
  );
  return input && `line ${input.line}: ${unsupported(scenario, input.action)}`;
}
