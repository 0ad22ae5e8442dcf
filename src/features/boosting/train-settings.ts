/** The parameters with which `mabeam train` and the Data page run the `boosting` scenario. docs/train.md gives the reasons. */

import type { Parameters } from "../../engine/world/scenario.ts";

export const TRAIN_SETTINGS: Parameters = {
  agentsPerNode: 1,
  treeDepth: 7,
  treeLearningRate: 0.1,
  minLeafRows: 5,
  rowShare: 0.8,
  boostingRounds: 400,
  boostingTrees: 1_600,
  patience: 20,
  tuningTrials: 6,
  tuningRows: 20_000,
  linearFallback: true,
};
