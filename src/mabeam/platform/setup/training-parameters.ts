/** The parameters that choose the network, its optimiser, and how agents train and validate it. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { ParameterSpec } from "#beam/world/scenario.ts";
import { DIGITS_SHAPE, OPTIMISERS } from "#ml/learning/index.ts";
import type { NetworkSettings } from "../../agents/core/index.ts";
import { HIDDEN_UNITS_RANGE } from "../model/hyperparameters.ts";

const DEFAULTS = {
  /** Off by default, because searching the optimiser and width takes trials from other variables, and reserves two names. */
  networkVariables: "off" as "off" | "on",
  initialOptimiser: "sgd" as NetworkSettings["optimiser"],
  initialHiddenUnits: DIGITS_SHAPE.hidden,
  /** In a larger team agents share shards: a vote on a handful of rows would measure only noise. */
  trainingShards: 10,
  examplesPerTask: 96,
  drawnDigits: "off" as "off" | "on",
};

export type Training = Readonly<typeof DEFAULTS>;

const SPECS = [
  { name: "networkVariables", title: "Optimiser and width are variables", choices: ["off", "on"] },
  { name: "initialOptimiser", title: "Initial optimiser", choices: OPTIMISERS },
  { name: "initialHiddenUnits", title: "Initial hidden units", ...HIDDEN_UNITS_RANGE, isWhole: true },
  { name: "trainingShards", title: "Shards (1: every agent has all rows)", min: 1, max: 10, isWhole: true },
  { name: "examplesPerTask", title: "Examples per task", min: 16, max: 1_024, isWhole: true },
  { name: "drawnDigits", title: "Also train on drawn digits", choices: ["off", "on"] },
] as const;

export const TRAINING_PARAMETERS: readonly ParameterSpec[] = SPECS.map((spec) => ({
  ...spec,
  initial: DEFAULTS[spec.name],
  group: "Network and training",
}));

/** A team of one's own lacks these parameters, and gets the defaults. */
export const trainingOf = memoizeByObject((parameters: object): Training => ({ ...DEFAULTS, ...parameters }));

/** The initial optimiser and width, if they are variables. Choosing another initial value makes them so. */
export function networkOf(parameters: object): NetworkSettings | undefined {
  const {
    networkVariables,
    initialOptimiser: optimiser,
    initialHiddenUnits: hiddenUnits,
  } = trainingOf(parameters);
  const isDefault = optimiser === DEFAULTS.initialOptimiser && hiddenUnits === DEFAULTS.initialHiddenUnits;
  return networkVariables === "off" && isDefault ? undefined : { optimiser, hiddenUnits };
}
