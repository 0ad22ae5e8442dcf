/** The universal variables of the platform: their bounds, who may change them, and how conflicts are resolved. */

import { OPTIMISERS, type Optimiser } from "#ml/learning/index.ts";
import type { VariableSpec } from "../../variables/index.ts";

/** The values that the team starts with and the control keeps. */
export type Hyperparameters = {
  readonly learningRate: number;
  readonly momentum: number;
  readonly batchSize: number;
  /** Both are present where they are variables. */
  readonly optimiser?: Optimiser;
  readonly hiddenUnits?: number;
};

export const MAX_LEARNING_RATE = "max_learning_rate";

export const LEARNING_RATE_RANGE = { min: 0.000_01, max: 1 } as const;
export const MOMENTUM_RANGE = { min: 0, max: 0.99 } as const;
/** A vote trains on 256 examples, which must make at least one batch. */
export const BATCH_SIZE_RANGE = { min: 4, max: 256 } as const;

export const HIDDEN_UNITS_RANGE = { min: 4, max: 256 } as const;

function networkSpecs({ optimiser, hiddenUnits }: Hyperparameters): readonly VariableSpec[] {
  if (optimiser === undefined || hiddenUnits === undefined) return [];
  return [
    { name: "optimiser", type: "categorical", choices: OPTIMISERS, initial: optimiser, skippable: true },
    { name: "hidden_units", type: "integer", ...HIDDEN_UNITS_RANGE, initial: hiddenUnits, skippable: true },
  ];
}

export function variableSpecs(initial: Hyperparameters): readonly VariableSpec[] {
  const { learningRate, momentum, batchSize } = initial;
  const rate = { type: "float", scale: "log", ...LEARNING_RATE_RANGE, skippable: true } as const;
  return [
    { name: "learning_rate", ...rate, initial: learningRate },
    { name: "momentum", type: "float", ...MOMENTUM_RANGE, initial: momentum, skippable: true },
    { name: "batch_size", type: "integer", ...BATCH_SIZE_RANGE, initial: batchSize, skippable: true },
    ...networkSpecs(initial),
    // Its effect is too slow for a vote to measure, so it is the user's to set.
    {
      name: "weight_decay",
      type: "float",
      min: 0,
      max: 0.1,
      initial: 0,
      skippable: true,
      writers: ["user"],
      conflictRule: "last_write_wins",
    },
    // Agents search below it, and lower it when a trial is unstable. Of concurrent writes the more cautious one wins.
    { name: MAX_LEARNING_RATE, ...rate, initial: LEARNING_RATE_RANGE.max, conflictRule: ["custom", "min"] },
  ];
}
