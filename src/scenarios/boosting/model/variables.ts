/** Tree depth, learning rate and regularisation as platform variables. */

import { sum } from "#beam/numeric/index.ts";
import type { TuningContext, VariableDefinition } from "#mabeam/variable-definition/index.ts";
import { type VariablesState, variableOf } from "#mabeam/variables/index.ts";
import { RANGES, type Tuned } from "./parameters.ts";

/** `learning_rate` is the neural network's. */
export const VARIABLE_NAMES = {
  depth: "tree_depth",
  learningRate: "tree_learning_rate",
  l2: "tree_l2",
} as const;

const MEASUREMENT_US = 50_000;

export function variablesWith(
  initial: Tuned,
  lossOf: (values: Tuned, agentIndex: number) => number,
): readonly VariableDefinition[] {
  const common = (field: keyof Tuned) => ({
    name: VARIABLE_NAMES[field],
    initial: initial[field],
    ...RANGES[field],
    // The context holds the measured value too, with every other change of the proposal.
    measure: (_value: number, { variables, agentIndex }: TuningContext) =>
      lossOf(
        valuesBy((name) => variables[name]),
        agentIndex,
      ),
    metric: "validation loss",
    samples: 1,
    costUs: MEASUREMENT_US,
    // The platform's own search never ends, so the coordinator hands out the trials instead.
    trialEveryTasks: 0,
  });
  return [
    { ...common("depth"), type: "integer" },
    { ...common("learningRate"), type: "float", scale: "log" },
    { ...common("l2"), type: "float" },
  ];
}

function valuesBy(read: (name: string) => number): Tuned {
  const { depth, learningRate, l2 } = VARIABLE_NAMES;
  return { depth: read(depth), learningRate: read(learningRate), l2: read(l2) };
}

/** Undefined until all three are declared. `version` grows with every change of one of them. */
export function votedIn(
  view: VariablesState,
): { readonly values: Tuned; readonly version: number } | undefined {
  const versions = Object.values(VARIABLE_NAMES).map((name) => variableOf(view, name)?.version ?? 0);
  if (versions.includes(0)) return undefined;
  const values = valuesBy((name) => Number(variableOf(view, name)?.value));
  return { values, version: sum(versions) };
}
