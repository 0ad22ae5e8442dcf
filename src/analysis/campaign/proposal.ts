/** Draws a campaign's random proposal: one of the scenario's variables, with a value of the right type. */

import type { Prng } from "#beam/base/index.ts";
import type { ProposalValue } from "#beam/world/faults/action.ts";
import type { Scenario, ScenarioVariable } from "#beam/world/scenario.ts";

const LEARNING_RATE: ScenarioVariable = { name: "learning_rate", example: 0.01 };

/** A feature's variable if there is one. Else the learning rate wherever that name is accepted, and otherwise the first variable. */
export function proposedVariable({ variables = [] }: Scenario): ScenarioVariable {
  const takesRate = variables.some(
    ({ name, takesAnyName }) => name === LEARNING_RATE.name || takesAnyName === true,
  );
  return (
    variables.find(({ values }) => values) ?? (takesRate ? LEARNING_RATE : (variables[0] ?? LEARNING_RATE))
  );
}

/** From 1 to 999. */
export function drawLevel(prng: Prng): number {
  return 1 + prng.nextBelow(999);
}

/** The level itself for a whole-number variable, thousandths for any other number. */
export function proposalAt(
  scenario: Scenario,
  level: number,
): { readonly target: string; readonly value: ProposalValue } {
  const listed = scenario.variables?.filter(({ values }) => values) ?? [];
  const { name, values } = listed[level % listed.length] ?? {};
  const value = values?.[Math.floor(level / listed.length) % values.length];
  if (name !== undefined && value !== undefined) return { target: name, value };
  const { name: target, example } = proposedVariable(scenario);
  if (typeof example !== "number") return { target, value: example };
  return { target, value: Number.isInteger(example) ? level : level / 1_000 };
}
