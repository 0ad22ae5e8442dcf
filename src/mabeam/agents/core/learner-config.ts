/** How a learning agent works: its data, its model, its pace. Plain data, part of the agent's specification. */

import type { ModelShape, Optimiser } from "#ml/learning/index.ts";
import type { Plain } from "./plain.ts";

export type NetworkSettings = { readonly optimiser: Optimiser; readonly hiddenUnits: number };

export type LearnerConfig = {
  /** Names of resources: the agent's own training rows, and rows nobody trains on. */
  readonly dataset: string;
  readonly heldOut: string;
  readonly shape: Plain<ModelShape>;
  /** Names the initial model: agents that average their models must start from the same one. */
  readonly modelName: string;
  /** Used as long as no variable of that name has been agreed on. */
  readonly momentum: number;
  readonly batchSize: number;
  /** Present where `optimiser` and `hidden_units` are variables of the training: their initial values. */
  readonly network?: NetworkSettings;
  /** One task: this many training steps. */
  readonly stepsPerTask: number;
  readonly taskEveryUs: number;
  /** Least number of tasks between two experiments with another learning rate; 0: never experiments. */
  readonly trialEveryTasks: number;
  /** Speed of the agent's arithmetic: what a task takes in virtual time. */
  readonly flopsPerSecond: number;
};
