/** The constants that stand in for a learning task and its parameters, for a team that does not train. */

import type { Node } from "#beam/kernel/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { definedMetrics, type MetricDefinition } from "#foundation/telemetry/index.ts";
import type { Dataset } from "#ml/learning/index.ts";
import { isTraining, TRAINING_METRICS } from "../../platform/features/training-need.ts";
import { TUNING_PARAMETER } from "../../platform/setup/parameters.ts";
import { DATA_PARAMETERS, type LearningTask } from "../../platform/setup/task.ts";
import { TRAINING_PARAMETERS } from "../../platform/setup/training-parameters.ts";

const ONE_ROW: Dataset = {
  rows: 1,
  featureCount: 1,
  classCount: 2,
  features: new Float32Array(1),
  labels: new Uint8Array(1),
};

/** The placeholder task. Every agent's checkpoint must have a model; with this task that has only a few weights, which never change. */
export const NO_TASK: LearningTask = { name: "none", train: ONE_ROW, heldOut: ONE_ROW };

/** Placeholders for the training parameters, which such a run lacks. The agent's task timer then only renews its registrations. */
const NO_TRAINING = {
  agentsPerNode: 2,
  learningRate: 0.01,
  momentum: 0,
  batchSize: 4,
  taskEveryMs: 1_000,
  trialEveryTasks: 0,
} as const;

export const TRAINING_ONLY: readonly string[] = [
  ...Object.keys(NO_TRAINING),
  ...[TUNING_PARAMETER, ...TRAINING_PARAMETERS, ...DATA_PARAMETERS].map(({ name }) => name),
  "gossipBarrier",
];

/**
 * The parameters for the platform's own code, with placeholders for those of training. A user's parameter of the same name, such as
 * `data`, is removed.
 */
export function withTrainingOff(parameters: Parameters): Parameters {
  const others = Object.entries(parameters).filter(([name]) => !TRAINING_ONLY.includes(name));
  return { ...Object.fromEntries(others), ...NO_TRAINING };
}

/** The node's metrics, without those of training in a run that has none. */
export function shownMetrics(node: Node): readonly MetricDefinition[] {
  const defined = definedMetrics(node);
  return isTraining(node) ? defined : defined.filter(({ id }) => !TRAINING_METRICS.includes(id));
}
