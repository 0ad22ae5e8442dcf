/** The worker's check of the inputs that the page wants to schedule: only the worker knows the scenario's names. */

import { err, INPUT_LIMITS, ok, pluralize, type Result } from "#beam/base/index.ts";
import { resolveTarget, whyImpossible } from "#beam/world/impossible-action.ts";
import { describeAction, type InputRecord } from "#beam/world/input.ts";
import { unsupported } from "#beam/world/invalid-action.ts";
import { parseInputs } from "#beam/world/journal.ts";
import type { World } from "#beam/world/world.ts";

/** An input with the line of the plan that it came from, if it came from one. */
export interface PlannedInput extends InputRecord {
  readonly line?: number;
}

/** The inputs that replace those still to come, with typed names as the scenario spells them, or why they are refused. */
export function acceptPlan(world: World, coming: readonly PlannedInput[]): Result<readonly InputRecord[]> {
  const parsed = parseInputs(coming, world.actions);
  if (!parsed.ok) return err(checkSupported(world, coming) ?? parsed.error);
  const resolved: PlannedInput[] = [];
  for (const [i, { atUs, action: typed }] of parsed.value.entries()) {
    const line = coming[i]?.line;
    const action = line === undefined ? ok(typed) : resolveTarget(world, typed);
    if (!action.ok) return err(`line ${line}: ${action.error}`);
    resolved.push({ atUs, action: action.value, ...(line !== undefined && { line }) });
  }
  const problem = checkPlan(world, resolved);
  return problem === undefined ? ok(resolved.map(({ atUs, action }) => ({ atUs, action }))) : err(problem);
}

function checkPlan(world: World, coming: readonly PlannedInput[]): string | undefined {
  const given = world.givenInputs();
  const past = given.filter(({ atUs }) => atUs <= world.nowUs).length;
  // Otherwise the run's journal could not be opened again.
  if (past + coming.length > INPUT_LIMITS.inputs)
    return `With the ${pluralize(past, "earlier input")} this exceeds the limit of ${INPUT_LIMITS.inputs.toLocaleString("en")} inputs in a run.`;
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
function checkSupported({ scenario, actions }: World, coming: readonly PlannedInput[]): string | undefined {
  const input = coming.find(
    ({ line, action }) => line !== undefined && actions.find(action.kind) === undefined,
  );
  return input && `line ${input.line}: ${unsupported(scenario, input.action)}`;
}
