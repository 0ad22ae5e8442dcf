/** The feature's parameters, and the learner's hyperparameters that follow from them. */

import type { ParameterSpec, Parameters, ParametersOf } from "#beam/world/scenario.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { DEFAULT_HYPERPARAMETERS, type Hyperparameters } from "#ml/boosting/index.ts";
import type { Target } from "#ml/learning/index.ts";

/** The hyperparameters that the agents vote on. */
export type Tuned = Pick<Hyperparameters, "depth" | "learningRate" | "l2">;

export const RANGES = {
  depth: { min: 1, max: 12 },
  learningRate: { min: 0.01, max: 1 },
  l2: { min: 0, max: 1_000 },
} as const;

export const INITIAL: Tuned = { depth: 3, learningRate: 0.2, l2: 1 };

const { minLeafRows, columnShare, rowShare, minGain } = DEFAULT_HYPERPARAMETERS;

function whole<Name extends string>(
  name: Name,
  title: string,
  [min, initial, max]: readonly [number, number, number],
) {
  return { name, title, initial, min, max, isWhole: true };
}

export const PARAMETERS = [
  { name: "treeDepth", title: "Initial tree depth", initial: INITIAL.depth, ...RANGES.depth, isWhole: true },
  {
    name: "treeLearningRate",
    title: "Initial learning rate of the trees",
    initial: INITIAL.learningRate,
    ...RANGES.learningRate,
  },
  { name: "treeL2", title: "Initial L2 regularisation", initial: INITIAL.l2, ...RANGES.l2 },
  whole("tuningTrials", "Tuning trials (0: no tuning)", [0, 2, 50]),
  whole("tuningRows", "Most training rows in a trial", [50, 300, 1_000_000]),
  whole("boostingRounds", "Most boosting rounds", [1, 30, 5_000]),
  whole("boostingTrees", "Most trees, with many classes", [1, 500_000, 500_000]),
  whole("patience", "Early stopping patience (0: off)", [0, 10, 1_000]),
  whole("minRounds", "Fewest rounds that early stopping keeps", [1, 1, 5_000]),
  { name: "tolerance", title: "Early stopping tolerance", initial: 0, min: 0, max: 1 },
  whole("minLeafRows", "Fewest rows in a leaf", [1, minLeafRows, 100_000]),
  { name: "minGain", title: "Least gain, in gains of a random split", initial: minGain, min: 0, max: 1_000 },
  { name: "columnShare", title: "Share of the columns for a split", initial: columnShare, min: 0.01, max: 1 },
  { name: "rowShare", title: "Share of the rows for a round", initial: rowShare, min: 0.01, max: 1 },
  { name: "classWeights", title: "Class weights", initial: "none", choices: ["none", "balanced"] },
  { name: "refit", title: "Refit on all rows after the test", initial: true },
  { name: "linearFallback", title: "Keep the linear model if it is as good", initial: false },
  { name: "levelMs", title: "Shortest time for a tree level (ms)", initial: 150, min: 0, max: 2_000 },
] as const satisfies readonly ParameterSpec[];

export type BoostingParameters = Required<
  ParametersOf<typeof PARAMETERS> & Pick<PlatformParameters, "nodes" | "agentsPerNode">
>;

/** `resolveParameters` has checked them against `PARAMETERS` and the platform's. */
export function typed(parameters: Parameters): BoostingParameters {
  return parameters as BoostingParameters;
}

/** With more than two classes a round has a tree for each, so `boostingTrees` may leave fewer rounds. */
export function limitedFor(parameters: BoostingParameters, target: Target): BoostingParameters {
  const classes = target.kind === "classification" ? target.classes.length : 1;
  const affordable = classes > 2 ? Math.ceil(parameters.boostingTrees / classes) : parameters.boostingRounds;
  return { ...parameters, boostingRounds: Math.min(parameters.boostingRounds, affordable) };
}

export function initialValues({ treeDepth, treeLearningRate, treeL2 }: BoostingParameters): Tuned {
  return { depth: treeDepth, learningRate: treeLearningRate, l2: treeL2 };
}

export function hyperparametersOf(parameters: BoostingParameters, values: Tuned): Hyperparameters {
  const { boostingRounds, patience, minLeafRows, minGain, columnShare, rowShare, classWeights } = parameters;
  const fixed = {
    rounds: boostingRounds,
    patience,
    minRounds: parameters.minRounds,
    tolerance: parameters.tolerance,
    minLeafRows,
    minGain,
    columnShare,
    rowShare,
    classWeights,
  };
  return { ...DEFAULT_HYPERPARAMETERS, ...fixed, ...values };
}

export function isSameValues(a: Tuned, b: Tuned): boolean {
  return a.depth === b.depth && a.learningRate === b.learningRate && a.l2 === b.l2;
}
