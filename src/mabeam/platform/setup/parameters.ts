/** The parameters of the `platform` scenario, and their values as typed data. */

import type { ParameterSpec, Parameters, ParametersOf } from "#beam/world/scenario.ts";
import { TASK_INTERVAL_MS, TRIAL_EVERY_TASKS } from "../../agents/settings.ts";
import { WITH_PARAMETER } from "../features/summary.ts";
import {
  BATCH_SIZE_RANGE,
  type Hyperparameters,
  LEARNING_RATE_RANGE,
  MOMENTUM_RANGE,
} from "../model/hyperparameters.ts";
import { PROTOCOL_PARAMETERS } from "../protocols/parameters.ts";
import { STAGE_PARAMETERS } from "../stages/parameters.ts";
import { DATA_PARAMETERS } from "./task.ts";
import { networkOf, TRAINING_PARAMETERS, type Training } from "./training-parameters.ts";

export const DEFAULT_NODES = 5;

export const TUNING_PARAMETER = {
  name: "tuning",
  title: "Agents run trials and propose changes",
  initial: "on",
  choices: ["on", "off"],
} as const satisfies ParameterSpec;

export const PARAMETERS = [
  { name: "nodes", title: "Nodes", initial: DEFAULT_NODES, min: 1, max: 20, isWhole: true },
  { name: "agentsPerNode", title: "Agents per node", initial: 2, min: 1, max: 10, isWhole: true },
  { name: "learningRate", title: "Initial learning rate", initial: 0.01, ...LEARNING_RATE_RANGE },
  { name: "momentum", title: "Initial momentum", initial: 0.5, ...MOMENTUM_RANGE },
  { name: "batchSize", title: "Initial batch size", initial: 32, ...BATCH_SIZE_RANGE, isWhole: true },
  { name: "taskEveryMs", title: "Task interval (ms)", initial: 750, ...TASK_INTERVAL_MS },
  {
    name: "trialEveryTasks",
    title: "Tasks between trials (0: no search)",
    initial: 6,
    ...TRIAL_EVERY_TASKS,
    isWhole: true,
  },
  TUNING_PARAMETER,
  {
    name: "deadlineMs",
    title: "Voting deadline (ms)",
    initial: 10_000,
    min: 200,
    max: 60_000,
  },
  { name: "gossipBarrier", title: "A node's agents gossip together", initial: "off", choices: ["off", "on"] },
  ...TRAINING_PARAMETERS,
  ...PROTOCOL_PARAMETERS,
  ...STAGE_PARAMETERS,
  ...DATA_PARAMETERS,
  { name: WITH_PARAMETER, title: "Features", initial: "", isSet: true },
] as const satisfies readonly ParameterSpec[];

export type PlatformParameters = ParametersOf<typeof PARAMETERS> & Partial<Training>;

/** The parameters that building a node needs. */
export type BootParameters = Required<
  Pick<
    PlatformParameters,
    | "nodes"
    | "agentsPerNode"
    | "learningRate"
    | "momentum"
    | "batchSize"
    | "taskEveryMs"
    | "trialEveryTasks"
    | "deadlineMs"
    | "protocol"
  >
>;

export function initialValuesOf(parameters: BootParameters): Hyperparameters {
  const { learningRate, momentum, batchSize } = parameters;
  return { learningRate, momentum, batchSize, ...networkOf(parameters) };
}

/** `resolveParameters` has checked them against `PARAMETERS`. */
export function typed(parameters: Parameters): BootParameters {
  return parameters as BootParameters;
}
