/** The parameters with which `mabeam train` and the Data page run the `boosting` scenario. docs/train.md gives the reasons. */

import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import type { Parameters } from "../../engine/world/scenario.ts";

export const TRAIN_SETTINGS: Parameters = {
  edition: NEWEST_EDITION,
  agentsPerNode: 1,
  treeDepth: 7,
  treeLearningRate: 0.1,
  minLeafRows: 5,
  rowShare: 0.8,
  boostingRounds: 250,
  boostingTrees: 1_300,
  patience: 15,
  minRounds: 20,
  tolerance: 0.001,
  tuningTrials: 5,
  tuningRows: 8_000,
  linearFallback: true,
};
